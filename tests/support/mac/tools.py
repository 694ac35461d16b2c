"""The programs on a simulated Mac's PATH. Most run this host's program, if macOS has the given options."""

import shutil
from pathlib import Path

# In getopts syntax. A program that is not listed does not exist, like `timeout`, `flock` and `systemctl`.
BSD_OPTIONS = {
    "basename": "as:",
    "cat": "benstuv",
    "chmod": "fhvR",
    "cp": "HLPRafinprv",
    "cut": "b:c:d:f:ns",
    "date": "jnRu",
    "dirname": "",
    "head": "c:n:",
    "id": "Ggnru",
    "ln": "fhinsv",
    "ls": "1AFRadhilrt",
    "mkdir": "m:pv",
    "mktemp": "dqu",
    "mv": "finv",
    "rm": "Rdfirv",
    "sed": "Ee:f:n",
    "sleep": "",
    "tail": "Fc:fn:",
    "touch": "achmr:t:",
    "tr": "Ccds",
    "uname": "amnprsv",
    "wc": "clmw",
}
PORTABLE = ("sh", "scp", "sftp", "ssh-add", "ssh-keygen")

_CHECK_OPTIONS = """
(
  while getopts ':{options}' option; do [ "$option" != '?' ] || exit 1; done
  for word; do [ "$word" != -- ] || exit 0; done
  shift $((OPTIND - 1))
  for word; do case $word in -?*) exit 1 ;; esac; done # only GNU accepts options after operands
) || {{ echo "{name} $*" >>"$SIMULATED_MAC_LOG"; exit 64; }}
exec {program} "$@"
"""
# A socket's path has at most 103 bytes, and OpenSSH first binds it with a suffix of 17.
_SSH = """
for word; do
  case $word in ControlPath=* | -oControlPath=*)
    path=${{word#*=}}; path=${{path#\\"}}; path=${{path%\\"}}
    [ ${{#path}} -le 86 ] || {{ echo "$path" >>"$SIMULATED_MAC_LOG"; exit 255; }}
  esac
done
exec {program} "$@"
"""
_IOREG = """
echo '+-o J314sAP  <class IOPlatformExpertDevice, id 0x100000220, registered, matched, active>
    {{
      "IOPlatformSerialNumber" = "C02000000000"
      "IOPlatformUUID" = "{uuid}"
    }}'
"""


def install_tools(directory: Path) -> None:
    for name, options in BSD_OPTIONS.items():
        _write(
            directory / name, _CHECK_OPTIONS.format(name=name, options=options, program=shutil.which(name))
        )
    for name in PORTABLE:
        (directory / name).symlink_to(shutil.which(name))
    _write(directory / "ssh", _SSH.format(program=shutil.which("ssh")))
    _write(
        directory / "sysctl", '[ "$*" = "-n kern.bootsessionuuid" ] && echo 5A1B0C3E-0000-4000-8000-0000B007'
    )


def install_ioreg(directory: Path, uuid: str) -> None:
    _write(directory / "ioreg", _IOREG.format(uuid=uuid))


def _write(path: Path, script: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)
