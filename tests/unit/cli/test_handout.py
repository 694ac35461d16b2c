"""The slips that `handout` prints."""

from elasticluster.cli.handout import _print_slips
from elasticluster.cluster._access.handout import Credentials, Handout


def test_only_the_slips_of_namesakes_have_an_address(capsys):
    names = {"alee": "Ann Lee", "alee2": "Ann Lee", "bkim": "Bo Kim"}
    users = tuple(
        Credentials(user=user, password=user[::-1], name=name, email=f"{user}@example.edu")
        for user, name in names.items()
    )
    _print_slips(Handout(url="https://hub.example", fingerprint="", users=users, warnings=()))
    slips = dict(zip(names, capsys.readouterr().out.split("\n\n"), strict=True))
    assert [user for user, slip in slips.items() if f"{user}@example.edu" in slip] == ["alee", "alee2"]
