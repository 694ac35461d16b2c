"""The login user's home directory is made private once."""

import os
import stat
from types import SimpleNamespace

import pytest

from elasticluster.playbooks.roles.common.files import private_home


@pytest.fixture
def user(tmp_path, monkeypatch):
    user = SimpleNamespace(pw_dir=tmp_path / "debian", pw_uid=os.getuid())
    user.pw_dir.mkdir()
    user.pw_dir.chmod(0o755)
    monkeypatch.setattr(private_home, "MARKER", tmp_path / "marker")
    monkeypatch.setattr(private_home, "pwd", SimpleNamespace(getpwnam={"debian": user}.__getitem__))
    return user


def set_up(user, access="none"):
    private_home.main("debian", access)
    return stat.S_IMODE(user.pw_dir.stat().st_mode)


@pytest.mark.parametrize(("access", "mode"), [("none", 0o750), ("enter", 0o751)])
def test_home_is_hidden_once_and_its_owner_can_share_it_again(user, access, mode, capsys):
    assert set_up(user, access) == mode
    assert str(user.pw_dir) in capsys.readouterr().out
    user.pw_dir.chmod(0o755)
    assert set_up(user, access) == 0o755


def test_private_home_is_not_opened_for_a_system(user):
    user.pw_dir.chmod(0o700)
    assert set_up(user, "enter") == 0o700


def test_home_that_is_not_the_users_own_is_left_alone(user):
    user.pw_uid += 1
    assert set_up(user) == 0o755
