"""Commands reach nodes through one runner, and OpenSSH command lines come from one module."""

import ast
import re
from pathlib import Path

import pytest

SOURCE = Path(__file__).parents[3] / "src" / "elasticluster"

OPENSSH = {"ssh", "sftp", "scp", "ssh-keyscan"}
ALLOWED = {
    "_util/remote.py": {"encode_command"},
    "_util/openssh.py": {"connection_options", "command line"},
    "_util/socket_directory.py": {"command line"},  # only ends the masters
    "ssh/aliases.py": {"command line"},  # only prints the user's configuration
}


def find_bypasses(source):
    """Yield the kinds of code that would run a command on a node without the runner."""
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.List([ast.Constant(program), *_]) if program in OPENSSH:
                yield "command line"
            case ast.Call(args=[ast.Tuple([ast.Constant(program), *_]), *_]) if program in OPENSSH:
                yield "command line"
            case ast.Constant(str(text)) if re.search(
                r"(^|[|;&] *)(ssh|sftp|scp) (-[A-Za-z] |$)", text, re.MULTILINE
            ):
                yield "command line"
            case ast.Name(name) | ast.Attribute(attr=name) | ast.alias(name):
                yield from {name} & {"encode_command", "connection_options", "exec_command"}


def test_no_other_module_launches_openssh_or_encodes_a_command():
    found = {}
    for path in SOURCE.rglob("*.py"):
        name, source = path.relative_to(SOURCE).as_posix(), path.read_text(encoding="utf-8")
        may_match = re.search(
            r"""["' ](ssh|sftp|scp)["' -]|e(ncode|xec)_command|connection_options""", source
        )
        if (
            may_match
            and not name.startswith(("_node/", "playbooks/"))
            and (kinds := {*find_bypasses(source)})
        ):
            found[name] = kinds
    assert found == ALLOWED


@pytest.mark.parametrize(
    "source",
    [
        'argv = ["ssh", *options]',
        'run(("sftp", host))',
        'run(f"ssh {host}", shell=True)',
        "from remote import encode_command as encode",
        "client.exec_command(line)",
    ],
)
def test_bypass_is_found(source):
    assert [*find_bypasses(source)]
