"""Makes a Python process look like one on macOS. `tests/support/mac/computer.py` puts it on PYTHONPATH.

Only ElastiCluster's own code sees another platform name, because libraries would load macOS's frameworks.
Its violations are also logged, so that handling the error does not hide them.
"""

import errno
import os
import select
import socket
import sys

_PACKAGE, _LOG = os.environ["SIMULATED_MAC_PACKAGE"], os.environ["SIMULATED_MAC_LOG"]
_HOST_NAME = os.environ["SIMULATED_MAC_HOST_NAME"]
_STANDARD_LIBRARY = os.path.dirname(os.__file__)  # noqa: PTH120 - pathlib must be imported after the patches
_FORBIDDEN = ("/proc/", "/sys/")
_MISSING = (*_FORBIDDEN, "/dev/fuse/", "/etc/machine-id/", "/etc/os-release/", "/run/systemd/")
_SYSTEM_PROGRAMS = ("/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/")
_LINUX_FUNCTIONS = (
    "O_PATH O_TMPFILE copy_file_range eventfd fdatasync getresuid getxattr listxattr memfd_create pidfd_open "
    "pipe2 posix_fadvise posix_fallocate sched_getaffinity setxattr splice"
)
_MAX_SOCKET_PATH = 103


def _is_called_by_client():
    frame = sys._getframe()
    while frame:
        name = frame.f_code.co_filename
        is_standard = name.startswith((_STANDARD_LIBRARY, "<frozen")) and "-packages/" not in name
        if not is_standard and name != __file__:
            return name.startswith(_PACKAGE)
        frame = frame.f_back
    return False


def _reject(code, subject, *, log):
    if log:
        with open(_LOG, "a") as file:  # noqa: PTH123
            file.write(f"{subject}\n")
    raise OSError(code, os.strerror(code), subject)


def _check_path(path):
    if isinstance(path, str | bytes | os.PathLike) and f"{os.fsdecode(path)}/".startswith(_MISSING):
        is_forbidden = f"{os.fsdecode(path)}/".startswith(_FORBIDDEN)
        _reject(errno.ENOENT, os.fsdecode(path), log=is_forbidden and _is_called_by_client())


def _audit(event, args):
    if event in ("open", "os.listdir", "os.scandir"):
        _check_path(args[0])
    elif event in ("socket.bind", "socket.connect") and isinstance(args[1], str):
        if len(os.fsencode(args[1])) > _MAX_SOCKET_PATH:
            _reject(errno.ENAMETOOLONG, args[1], log=True)
    elif event in ("subprocess.Popen", "os.exec"):
        program = os.fsdecode(args[0])  # an absolute path would bypass the check of its options
        if program.startswith(_SYSTEM_PROGRAMS) and program not in ("/bin/sh", sys.executable):
            _reject(errno.ENOENT, program, log=_is_called_by_client())


def _guard(name):
    """Check the path of a function that raises no audit event."""
    real = getattr(os, name)

    def guarded(path, *args, **kwargs):
        _check_path(path)
        return real(path, *args, **kwargs)

    for functions in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks):
        if real in functions:
            functions.add(guarded)
    setattr(os, name, guarded)


class _System(type(sys)):
    @property
    def platform(self):
        return "darwin" if sys._getframe(1).f_code.co_filename.startswith(_PACKAGE) else "linux"


def _uname(real=os.uname):
    if sys._getframe(1).f_code.co_filename.startswith(_PACKAGE):
        return os.uname_result(("Darwin", _HOST_NAME, "24.6.0", "Darwin Kernel", real().machine))
    return real()


for _name in _LINUX_FUNCTIONS.split():
    vars(os).pop(_name, None)
for _name in ("stat", "lstat", "readlink"):
    _guard(_name)
del select.epoll
sys.modules.pop("selectors", None)  # `socket` has imported it, and it has chosen epoll
os.uname = _uname
socket.gethostname = lambda: _HOST_NAME
sys.__class__ = _System
sys.addaudithook(_audit)
