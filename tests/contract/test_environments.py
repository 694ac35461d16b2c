"""Both halves of an environment's build, with the real uv and indexes on loopback."""

import importlib.metadata
import os
import signal
import subprocess
import sys
import sysconfig
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from tests.support.environments.index import serve_index
from tests.support.environments.node import LocalNode
from tests.support.environments.wheels import MAC, write_project, write_wheel
from uv import find_uv_bin

from elasticluster._node.environments.store import RETENTION
from elasticluster.cluster._environments import indexes
from elasticluster.cluster._environments.build import Environment
from elasticluster.exceptions import ClusterError

pytestmark = pytest.mark.requires("linux")

PASSWORD = "s3cret-token"  # noqa: S105


@pytest.fixture
def index(tmp_path):
    with serve_index(tmp_path / "public") as served:
        yield served


@pytest.fixture
def private(tmp_path):
    with serve_index(tmp_path / "private", PASSWORD) as served:
        yield served


@pytest.fixture
def node(tmp_path, index):
    return LocalNode(tmp_path / "node", index)


@pytest.fixture
def project(tmp_path, index, monkeypatch):
    """Make this process look like a script in an empty project, whose `.venv` has no packages."""
    directory = tmp_path / "project"
    (directory / ".venv/site-packages").mkdir(parents=True)
    for name in [name for name in os.environ if name.startswith(("PIP_", "UV_"))]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("UV_CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.setenv("UV_PYTHON", sys.executable)
    monkeypatch.setenv("PATH", f"{Path(find_uv_bin()).parent}:{os.environ['PATH']}")
    monkeypatch.setattr(indexes, "SYSTEM_SETTINGS", tmp_path / "etc")
    monkeypatch.chdir(directory)
    monkeypatch.setattr(sys, "prefix", str(directory / ".venv"))
    library = [path for path in sys.path if path.startswith(sysconfig.get_path("stdlib"))]
    library = [path for path in library if "site-packages" not in path]
    monkeypatch.setattr(sys, "path", [str(directory), *library, str(directory / ".venv/site-packages")])
    return directory


def run_uv(*args):
    subprocess.run([find_uv_bin(), "--quiet", *map(str, args)], check=True)


def install(*args):
    run_uv("pip", "install", "--no-deps", "--target=.venv/site-packages", *args)
    importlib.metadata.MetadataPathFinder().invalidate_caches()


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def test_installed_versions_are_built_once(project, index, node):
    index.add("alpha", "1")
    index.add("alpha", "2")
    install("-i", index.url, "alpha==1")
    built = node.build()
    assert node.evaluate(built, "alpha.version") == "1"
    assert built.left_out == {}

    index.requests.clear()
    node.events.clear()
    assert node.build() == built
    assert index.requests == node.events == []

    install("-i", index.url, "alpha==2")
    assert node.evaluate(node.build(), "alpha.version") == "2"
    assert node.evaluate(built, "alpha.version") == "1"


def test_mac_packages_are_named_and_linux_dependencies_added(project, index, node):
    index.add("metal", tag=MAC)
    index.add("torch", requires=["cuda; sys_platform == 'linux'", "metal; os_name == 'posix'"])
    index.add("cuda", requires=["driver"])
    index.add("driver")
    install("-i", index.url, "--python-platform=aarch64-apple-darwin", "torch", "metal")
    built = node.build()
    assert [*built.left_out] == ["metal"]
    assert "macosx_11_0_arm64" in built.left_out["metal"]
    assert node.evaluate(built, "torch.version") == node.evaluate(built, "driver.version") == "1"

    environment = Environment(python="", variables={}, left_out=built.left_out)
    assert built.left_out["metal"] in environment.explain("metal.gpu")
    assert environment.explain("torch") == ""
    with pytest.raises(ClusterError, match="cannot install metal"):
        node.build(required=["torch"])


def test_edits_of_editable_packages_and_sibling_modules_arrive(project, tmp_path, node):
    module = write_project(tmp_path / "library", "library")
    install("--editable", tmp_path / "library")
    sys.path.append(str(module.parents[1]))
    (project / "mymodel.py").write_text("from library import value")
    (project / "data").mkdir()
    for name in (".env", "notes.txt", "data/patients.py"):
        (project / name).write_text(PASSWORD)
    first = node.build()
    assert node.evaluate(first, "mymodel.value") == "1"
    assert not node.contains(PASSWORD)

    module.write_text("from importlib.metadata import version; value = 'version ' + version('library')")
    second = node.build()
    assert second.directory == first.directory
    assert node.evaluate(second, "mymodel.value") == "version 1"
    assert node.evaluate(first, "mymodel.value") == "1"


def test_installed_private_packages_are_uploaded_and_never_looked_up(
    project, tmp_path, index, private, node, monkeypatch
):
    for name in ("secret", "linked", "local"):
        index.add(name, files={f"{name}.py": "version = 'impostor'"})
    private.add("secret")
    link = f"{private.url_with_password}/linked/{private.add('linked').name}"
    install("-i", private.url_with_password, "secret", link, write_wheel(tmp_path, "local"))
    monkeypatch.setenv("PIP_EXTRA_INDEX_URL", private.url_with_password)
    built = node.build()
    for name in ("secret", "linked", "local"):
        assert node.evaluate(built, f"{name}.version") == "1"
        assert not index.was_asked_for(name)
    assert not node.contains(PASSWORD)


def test_lock_file_gives_its_versions_its_project_and_its_private_packages(project, index, private, node):
    index.add("alpha", "1")
    index.add("secret", files={"secret.py": "version = 'impostor'"})
    private.add("secret")
    settings = (
        '[tool.uv.sources]\nsecret = {index = "ours"}\n'
        f'[[tool.uv.index]]\nname = "ours"\nurl = "{private.url_with_password}"\nexplicit = true\n'
        f'[[tool.uv.index]]\nurl = "{index.url}"\ndefault = true\n'
    )
    module = write_project(project, "study", ["alpha", "secret", "windows; os_name == 'nt'"], settings)
    index.add("windows")
    run_uv("lock")
    index.add("alpha", "2")
    built = node.build("uv.lock")
    assert built.left_out == {}
    for expression in ("alpha.version", "secret.version", "study.value"):
        assert node.evaluate(built, expression) == "1"
    assert "No module named" in node.evaluate(built, "windows.version")
    assert not index.was_asked_for("secret")
    assert not node.contains(PASSWORD)

    (project / "results").mkdir()
    (project / "results/table.csv").touch()
    assert node.build("uv.lock") == built
    module.write_text("value = 2")
    assert node.evaluate(node.build("uv.lock"), "study.value") == "2"


def test_requirements_are_resolved_around_an_unavailable_package(project, index, node):
    index.add("alpha", requires=["beta"])
    for version in "123":
        index.add("beta", version)
    index.add("gamma")
    index.add("metal", tag=MAC)
    index.add("shader", tag=MAC)
    index.add("renderer", requires=["shader"])
    write_project(project / "tool", "tool", ["gamma"])
    (project / "limits.txt").write_text("beta<3")
    (project / "requirements.txt").write_text("alpha  # why\nmetal\nrenderer\n-e ./tool\n-c limits.txt")
    built = node.build("requirements.txt")
    assert [*built.left_out] == ["metal", "renderer"]
    assert "shader" in built.left_out["renderer"]
    assert "No module named" in node.evaluate(built, "renderer.version")
    assert [node.evaluate(built, name) for name in ("beta.version", "gamma.version", "tool.value")] == [
        *"211"
    ]

    (project / "requirements.txt").write_text("beta==1\nbeta==2")
    with pytest.raises(ClusterError, match="beta==1 and beta==2"):
        node.build("requirements.txt")

    install("-i", index.url, "beta==1")
    (project / "requirements.txt").write_text("alpha\nbeta==3")
    assert node.evaluate(node.build("requirements.txt", required=["beta"]), "beta.version") == "1"


@pytest.mark.parametrize("place", ["requirements.txt", "pip.conf"])
def test_private_requirements_are_fetched_by_the_client(project, index, private, node, monkeypatch, place):
    private.add("secret", requires=["alpha"])
    index.add("alpha")
    index.add("secret", "2")
    link = f"{private.url_with_password}/linked/{private.add('linked').name}"
    lines = [f"-i {index.url}", "secret", f"linked @ {link}"]
    if place == "pip.conf":
        (project / ".venv/pip.conf").write_text(f"[global]\nextra-index-url = {private.url_with_password}")
    else:
        monkeypatch.setenv("TOKEN", PASSWORD)
        lines.append("--extra-index-url " + private.url_with_password.replace(PASSWORD, "${TOKEN}"))
    (project / "requirements.txt").write_text("\n".join(lines))
    built = node.build("requirements.txt")
    assert built.left_out == {}
    assert [node.evaluate(built, f"{name}.version") for name in ("secret", "alpha", "linked")] == [*"111"]
    assert not index.was_asked_for("secret")
    assert not node.contains(PASSWORD)


def test_git_requirement_is_installed_and_a_failed_download_is_retried_after_a_setup(project, index, node):
    repository = index.directory / "tool"
    (project / "requirements.txt").write_text(f"tool @ git+{index.url}/tool/.git")
    built = node.build("requirements.txt")
    assert [*built.left_out] == ["tool"]

    write_project(repository, "tool")
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org"]
    for command in ("init -q", "add .", "commit -qm initial", "update-server-info"):
        subprocess.run([*git, *command.split()], cwd=repository, check=True)
    assert node.build("requirements.txt") == built
    node.setup = "changed"
    assert node.evaluate(node.build("requirements.txt"), "tool.value") == "1"


def test_unreachable_index_is_an_error_and_not_an_empty_environment(project, index, node):
    index.add("alpha")
    node.build()
    (project / "requirements.txt").write_text("alpha")
    with serve_index(project / "closed") as node.index:
        pass
    with pytest.raises(ClusterError, match="Failed to fetch") as caught:
        node.build("requirements.txt")
    assert "common_python_mirror" in caught.value.hint


def test_waiting_build_takes_over_from_a_killed_one(project, index, node):
    index.add("alpha")
    (project / "requirements.txt").write_text("alpha")
    empty = node.build()
    index.is_open.clear()
    with ThreadPoolExecutor() as pool:
        killed = pool.submit(node.build, "requirements.txt")
        try:
            wait_until(lambda: index.was_asked_for("alpha"))
            others = [pool.submit(node.build, "requirements.txt") for _ in range(2)]
            wait_until(lambda: sum("Waiting" in event.text for event in node.events) == 2)
            assert node.build() == empty  # does not wait
            os.killpg(node.processes[1].pid, signal.SIGKILL)
        finally:
            index.is_open.set()
    assert isinstance(killed.exception(), ClusterError)
    assert others[0].result() == others[1].result()
    assert node.evaluate(others[0].result(), "alpha.version") == "1"


def test_only_environments_that_nothing_uses_are_removed(project, index, node):
    def build(name, holder=""):
        index.add(name)
        (project / "requirements.txt").write_text(name)
        return Path(node.build("requirements.txt", holder=holder).directory)

    def let_time_pass():
        for path in node.root.iterdir():
            if not path.name.startswith("python-"):  # it is only a link, which environments do not name
                os.utime(path, (0, time.time() - RETENTION - 1))
        return build("recent")

    (node.home / "kept-run").mkdir()
    unused, held, running = build("unused", "deleted-run"), build("held", "kept-run"), build("running")
    node.job_script = project / "job.py"
    with subprocess.Popen([running / "bin/python", "-c", "open(0).read()"], stdin=subprocess.PIPE):
        for answer in ("""print('{"directories": ["/queued"]}')""", "exit('the scheduler is down')"):
            node.job_script.write_text(answer)
            let_time_pass()
            assert unused.exists()
        node.job_script.write_text("""print('{"directories": []}')""")
        recent = let_time_pass()
        assert [path.exists() for path in (unused, held, running, recent)] == [False, True, True, True]
    (node.home / "kept-run").rmdir()
    let_time_pass()
    assert {path.resolve() for path in node.root.glob("environment-*")} == {recent}
    assert build("unused").exists()
