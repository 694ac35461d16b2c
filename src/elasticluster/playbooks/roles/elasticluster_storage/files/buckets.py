#!/usr/bin/python3 -IXutf8
# ruff: noqa: EXE001, T201 - installed on nodes; Python 3.8, standard library only
"""Mount buckets with rclone, one systemd service each.

``apply``             read the settings from standard input; print ``changed`` and ``warning TEXT`` lines
``check``             fail unless every bucket is mounted and can be listed
``flush ROUND``       wait briefly for uploads, and print ``pending TEXT`` or ``failed TEXT`` for the rest;
                      ROUND is ``first`` or ``next``
``monitor GATE...``   run the command GATE with the fault as long as a bucket fails, then with an empty one
``serve MOUNT USER``  become the rclone process, with USER as the owner of the files
``stop MOUNT``        at shutdown, give the pending uploads some time

Keys are only ever on standard input and in files that only root can read.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import pwd
import re
import shutil
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote

SETTINGS = Path("/etc/elasticluster/storage/buckets")
CACHES = Path("/var/lib/elasticluster-buckets")  # not on scratch space, which a shutdown erases
FAULT = Path("/run/elasticluster-bucket-fault")  # exists while a bucket fails
PROFILE = Path("/etc/apparmor.d/fusermount3")
LOCAL_RULES = PROFILE.parent / "local" / PROFILE.name
LOADED_PROFILES = Path("/sys/kernel/security/apparmor/profiles")
RULE_MARK = " # ElastiCluster bucket\n"
MONITOR = "elasticluster-bucket-monitor.service"
MONITOR_SECONDS = 3
HANG_SECONDS = 30
LISTING_SECONDS = 60  # between the monitor's requests to a bucket, which are billed
RELISTING_SECONDS = 15  # after a failed one
PROBE = ".elasticluster-check"
PROBE_SECONDS = 120
SHUTDOWN_SECONDS = 120
FLUSH_SECONDS = 20  # enough for canceled jobs to close their files
MAX_RETRY_DELAY = 600  # seconds; rclone waits up to half of this after a failed upload
DENIED_RE = re.compile(r"AccessDenied|Forbidden|AllAccessDisabled|(?:Error|[Cc]ode:) 40[13]\b")
BAD_KEY_RE = re.compile(r"InvalidAccessKeyId|SignatureDoesNotMatch|invalid_grant")
REGION_RE = re.compile(
    r"BucketRegionError|PermanentRedirect|AuthorizationHeaderMalformed|IllegalLocationConstraint"
)
OPT_IN_REGION_RE = re.compile(r"The ([a-z]+(?:-[a-z]+)+-\d+) location constraint is incompatible")
SET_REGION = "set bucket_region="
MISSING_RE = re.compile(r"NoSuchBucket|directory not found|bucket does not exist")
NO_CONNECTION_RE = re.compile(r"dial tcp.*?(?:refused|no such host|timeout|no route to host|unreachable)")
PERMISSIONS = {
    ("s3", False): "s3:ListBucket, s3:GetBucketLocation and s3:GetObject",
    ("s3", True): "s3:PutObject, s3:PutObjectAcl, s3:DeleteObject and s3:AbortMultipartUpload",
    ("gs", False): "roles/storage.objectViewer",
    ("gs", True): "roles/storage.objectUser",
}


class BucketError(Exception):
    """A bucket cannot be mounted."""


class Bucket(NamedTuple):
    """The settings of one mount. `key` has an ``id`` and a ``secret``, or is empty."""

    service: str
    path: str
    mount: str
    access: str
    endpoint: str
    region: str
    key: dict[str, str]

    def __str__(self) -> str:
        return f"bucket {self.service}:{self.path}"

    @property
    def unit(self) -> str:
        return f"elasticluster-bucket@{escape(self.mount)}.service"

    @property
    def directory(self) -> Path:
        return SETTINGS / escape(self.mount)

    @property
    def cache(self) -> Path:
        """Named after the destination, so that an edit cannot send pending uploads elsewhere."""
        destination = json.dumps([self.service, self.endpoint, self.path, self.mount])
        return CACHES / hashlib.sha256(destination.encode()).hexdigest()[:16]


def escape(mount: str) -> str:
    """Escape a mount point like ``systemd-escape --path``."""
    return re.sub(r"^\.|-", lambda match: f"\\x{ord(match[0]):02x}", mount[1:]).replace("/", "-")


def run(*command: str, timeout: float | None = None) -> tuple[bool, str]:
    """Return whether a command succeeded, and its output."""
    try:
        done = subprocess.run(
            command, input="", capture_output=True, errors="replace", timeout=timeout, check=False
        )
    except subprocess.TimeoutExpired:
        return False, f"no response within {timeout} seconds"
    return done.returncode == 0, done.stdout + done.stderr


def summarize(bucket: Bucket, output: str) -> str:
    """Return the last message in rclone's output as one line, without the key."""
    message = re.split(r"(?m)^(?:\d{4}/\d\d/\d\d [\d:]+ |<\d>)", output.strip())[-1]  # "<3>" in a service
    for text in bucket.key.values():
        message = message.replace(text, "********")
    return " ".join(message.split())[:500]


def build_rclone_command(bucket: Bucket) -> list[str]:
    """Rclone takes an ETag for an MD5 sum, which is wrong for S3 objects that are encrypted with KMS.

    S3 itself still checks uploads. A backend's options belong in the configuration file: as a flag or an
    environment variable, each renames the remote, and with it the cache directory that `list_pending` reads.
    """
    return ["rclone", "--ignore-checksum"] if bucket.service == "s3" else ["rclone"]


def build_rclone_config(bucket: Bucket) -> str:
    has_identity = not bucket.key and bucket.access != "public"
    options = {"env_auth": str(has_identity).lower(), "no_check_bucket": "true"}
    if bucket.service == "s3":
        options.update(
            type="s3",
            provider="Other" if bucket.endpoint else "AWS",
            endpoint=bucket.endpoint,
            region=bucket.region,
            acl="" if bucket.endpoint else "bucket-owner-full-control",  # also accepted if ACLs are disabled
            use_multipart_etag="false",  # see `build_rclone_command`
            access_key_id=bucket.key.get("id", ""),
            secret_access_key=bucket.key.get("secret", ""),
        )
    else:
        key = bucket.key
        account = key and {"type": "service_account", "client_email": key["id"], "private_key": key["secret"]}
        options.update(
            type="google cloud storage",
            bucket_policy_only="true",
            anonymous=str(bucket.access == "public").lower(),
            service_account_credentials=json.dumps(account) if account else "",
        )
    return "".join(["[bucket]\n", *(f"{name} = {value}\n" for name, value in options.items() if value)])


def save(bucket: Bucket) -> None:
    SETTINGS.mkdir(mode=0o700, parents=True, exist_ok=True)
    bucket.directory.mkdir(exist_ok=True)
    (bucket.directory / "rclone.conf").write_text(build_rclone_config(bucket))
    (bucket.directory / "new").write_text(json.dumps(bucket._asdict()))
    (bucket.directory / "new").replace(bucket.directory / "bucket.json")


def load() -> dict[str, Bucket]:
    buckets = (Bucket(**json.loads(path.read_text())) for path in sorted(SETTINGS.glob("*/bucket.json")))
    return {bucket.mount: bucket for bucket in buckets}


def explain(bucket: Bucket, output: str, *, writing: bool) -> str:
    if BAD_KEY_RE.search(output):
        return f"{bucket} rejected the key in bucket_key_file as invalid"
    if REGION_RE.search(output):  # S3 also denies the region lookup, even for most public buckets
        named = OPT_IN_REGION_RE.search(output)
        advice = f"{SET_REGION}{named[1]}" if named else "set bucket_region to its region"
        return f"{bucket} is not in region {bucket.region or 'us-east-1'}: {advice}"
    if DENIED_RE.search(output):
        who = "the key in bucket_key_file" if bucket.key else "the instance's identity"
        needs = f"{who} needs {PERMISSIONS[bucket.service, writing]}"
        if writing:
            return f"{bucket} denied writing: {needs}, or mount the bucket with :ro"
        return f"{bucket} denied access: {'it is not public' if bucket.access == 'public' else needs}"
    if MISSING_RE.search(output):
        return f"{bucket} does not exist: create it, or check its name, bucket_endpoint and bucket_region"
    if cause := NO_CONNECTION_RE.search(output):
        advice = "that server, and bucket_endpoint" if bucket.endpoint else "the node's network"
        output = f"cannot connect to its server ({cause[0]}); check {advice}"
    return f"{bucket} is {'not writable' if writing else 'unavailable'}: {summarize(bucket, output)}"


def probe(bucket: Bucket, *, write: bool, strict: bool = False) -> str:
    """Return why a bucket is unusable, or an empty string. rclone itself would mount it regardless.

    Unless `strict`, a failed write counts only if it was denied: throttling must not end a wait for uploads.
    """
    with tempfile.NamedTemporaryFile("w", dir="/run") as config:
        config.write(build_rclone_config(bucket))
        config.flush()
        rclone = [
            *build_rclone_command(bucket),
            f"--config={config.name}",
            "--retries=1",
            "--low-level-retries=3",
        ]
        suffix = f"-{uuid.uuid4().hex}" if strict else ""  # a write can fail if another node deletes the file
        name = f"bucket:{bucket.path}/{PROBE}{suffix}"
        listed, output = run(*rclone, "lsf", f"{name}/", timeout=PROBE_SECONDS)  # the top level may be huge
        if not listed:
            return explain(bucket, output, writing=False)
        if write and bucket.access == "rw":
            written, output = run(*rclone, "copyto", "--no-check-dest", __file__, name, timeout=PROBE_SECONDS)
            if not written and (strict or DENIED_RE.search(output)):
                return explain(bucket, output, writing=True)
            run(*rclone, "deletefile", name, timeout=PROBE_SECONDS)
    return ""


def is_empty(bucket: Bucket) -> bool:
    """Return whether a saved bucket has no files. A listing that takes long has many."""
    config = f"--config={bucket.directory}/rclone.conf"
    return run("rclone", "--quiet", config, "lsf", f"bucket:{bucket.path}/", timeout=5) == (True, "")


def get_mounted_type(mount: str) -> str:
    """Return the type of the file system at a mount point, without accessing it."""
    rows = (line.split() for line in Path("/proc/self/mounts").read_text().splitlines())
    return {row[1]: row[2] for row in rows}.get(mount, "")


def read_log(since: float, selector: str) -> str:
    return run("journalctl", selector, f"--since=@{since:.6f}", "--output=cat", "--quiet")[1]


def allow_mounts(mounts: list[str]) -> None:
    """Add the mount points to the AppArmor profile of fusermount3, which rclone uses even as root.

    Ubuntu's profile allows little beyond ``/mnt``. Rules for former mount points are removed.
    """
    if not PROFILE.exists():
        return
    old = LOCAL_RULES.read_text() if LOCAL_RULES.exists() else ""
    lines = [f"{line}\n" for line in old.splitlines() if not f"{line}\n".endswith(RULE_MARK)]
    for mount in mounts:
        lines += [f"mount fstype=fuse.rclone -> {mount}/,{RULE_MARK}", f"umount {mount}/,{RULE_MARK}"]
    if not mounts and RULE_MARK not in old:
        return
    if "".join(lines) != old:
        new = LOCAL_RULES.with_name(f".{LOCAL_RULES.name}.new")
        new.parent.mkdir(exist_ok=True)
        new.write_text("".join(lines))
        new.replace(LOCAL_RULES)
        print("changed")
    if is_profile_loaded():  # also if the file is unchanged: an earlier run may have been interrupted here
        reloaded, output = run("apparmor_parser", "--replace", str(PROFILE))
        if not reloaded:
            raise BucketError(f"AppArmor could not reload {PROFILE}: {' '.join(output.split())}")


def is_profile_loaded() -> bool:
    try:
        return PROFILE.name in LOADED_PROFILES.read_text().split()
    except OSError:  # AppArmor is off, or this is a container
        return False


def start(bucket: Bucket) -> None:
    began = time.time()
    if not run("systemctl", "start", bucket.unit)[0]:
        errors = re.findall(r"(?im)^.*(?:error|fatal|fuse).*", read_log(began, f"--unit={bucket.unit}"))
        reason = summarize(bucket, errors[-1]) if errors else f"see `journalctl --unit='{bucket.unit}'`"
        raise BucketError(f"{bucket} could not be mounted at {bucket.mount}: {reason}")


def iter_files(top: Path) -> Iterator[Path]:
    """``os.walk`` recurses before Python 3.12, and users can nest directories beyond its limit."""
    pending = [top]
    while pending:
        directory = pending.pop()
        _, directories, files = next(os.walk(directory), ("", [], []))
        yield from (directory / name for name in files)
        pending += (directory / name for name in directories if not (directory / name).is_symlink())


def list_pending(bucket: Bucket) -> list[str]:
    """Return the files that have not been uploaded, according to rclone's cache.

    Unlike rclone's control port, the cache needs no authentication, and is also there if rclone has died.
    """
    pending = []
    for remote in bucket.cache.glob("vfsMeta/bucket*"):  # the environment can give the name a suffix
        root = remote / bucket.path
        for path in iter_files(root):
            with contextlib.suppress(FileNotFoundError):
                if not re.search(rb'"Dirty":\s*false', path.read_bytes()):  # or it is being rewritten
                    pending.append(str(Path(bucket.mount, path.relative_to(root))))
    return sorted(pending)


def iter_open_files() -> Iterator[str]:
    for process in filter(str.isdecimal, os.listdir("/proc")):  # noqa: PTH208 - Path.glob follows the links
        with contextlib.suppress(OSError), os.scandir(f"/proc/{process}/fd") as links:
            for link in links:
                with contextlib.suppress(OSError):
                    yield os.readlink(link)  # noqa: PTH115 - Python 3.8


def wait_for_uploads(bucket: Bucket, seconds: float) -> list[str]:
    """Wait for the files that are pending now, since running jobs may never stop adding more."""
    deadline, pending = time.monotonic() + seconds, {*list_pending(bucket)}
    while pending and time.monotonic() < deadline:
        time.sleep(0.5)
        pending.intersection_update(list_pending(bucket))
    return sorted(pending)


def list_upload_errors(bucket: Bucket) -> list[str]:
    """Return the recent errors of the current rclone process."""
    invocation = run("systemctl", "show", "--property=InvocationID", "--value", bucket.unit)[1].strip()
    log = read_log(time.time() - MAX_RETRY_DELAY, f"_SYSTEMD_INVOCATION_ID={invocation}")
    return re.findall(r"(?m)^.*failed to upload.*", log)


def flush(bucket: Bucket, *, may_restart: bool) -> str:
    """Wait a little for the uploads, and return a ``pending`` or ``failed`` line if any remain."""
    pending = wait_for_uploads(bucket, FLUSH_SECONDS)
    if not pending:
        return ""
    reason = "still open for writing" if {*pending} <= {*iter_open_files()} else probe(bucket, write=True)
    errors = [] if reason else list_upload_errors(bucket)
    if errors and may_restart:  # the cause may be gone, so skip rclone's delay before the next attempt
        run("systemctl", "restart", bucket.unit)
    elif errors:
        reason = summarize(bucket, errors[-1])
    files = f"{pending[0]!a} and {len(pending) - 1} more" if len(pending) > 1 else ascii(pending[0])
    return f"failed {files} not uploaded: {reason}" if reason else f"pending {files} not uploaded yet"


def unmount(bucket: Bucket, *, keep_cache: bool) -> str:
    """Remove a mount and its key unless it is in use, and return why it was kept.

    With `keep_cache`, the next mount takes over the pending uploads, for example with a new key.
    """
    if not keep_cache and (line := flush(bucket, may_restart=False)):
        return line.partition(" ")[2]
    if get_mounted_type(bucket.mount) == "fuse.rclone" and not run("umount", bucket.mount)[0]:
        return "it is in use"
    run("systemctl", "disable", "--now", bucket.unit)
    if not keep_cache and list_pending(bucket):  # written at the last moment
        run("systemctl", "enable", "--now", bucket.unit)
        return "it is in use"
    shutil.rmtree(bucket.directory)
    if not keep_cache:
        run("rm", "-rf", "--", str(bucket.cache))  # shutil.rmtree recurses
    return ""


def build_buckets(settings: dict[str, Any]) -> Iterator[Bucket]:
    key = settings["key"]
    for entry in settings["buckets"]:
        uses_key = key.get("service") == entry["service"] and entry["access"] != "public"
        is_s3 = entry["service"] == "s3"
        yield Bucket(
            **{**entry, "path": unquote(entry["path"])},
            endpoint=settings["endpoint"] if is_s3 else "",
            region=settings["region"] if is_s3 else "",
            key={"id": key["id"], "secret": key["secret"]} if uses_key else {},
        )


def check_new(bucket: Bucket, current: dict[str, Bucket]) -> Bucket:
    """Return a usable bucket, with its region added if rclone cannot find that by itself."""
    path = Path(bucket.mount)
    if bucket.mount not in current and (get_mounted_type(bucket.mount) or any(path.glob("*"))):
        raise BucketError(f"{path} is already in use, and mounting would hide its files; choose another path")
    old = current.get(bucket.mount)
    is_new = old is None or old._replace(key=bucket.key) != bucket  # a full bucket's key can still be rotated
    if problem := probe(bucket, write=bucket != old, strict=is_new):
        if not bucket.region and (named := re.search(rf": {SET_REGION}([\w-]+)$", problem)):
            return check_new(bucket._replace(region=named[1]), current)
        raise BucketError(problem)
    return bucket


def apply(settings: dict[str, Any]) -> None:
    """Apply new settings. If any bucket is unusable, the node keeps all of its old ones."""
    current = load()
    wanted = {bucket.mount: check_new(bucket, current) for bucket in build_buckets(settings)}
    for old in current.values():
        new = wanted.get(old.mount)
        if new != old:
            keep_cache = new is not None and new.cache == old.cache and new.access == "rw"
            if reason := unmount(old, keep_cache=keep_cache):
                print(f"deferred {old.mount} keeps its old settings: {reason}. Rerun `setup` afterwards.")
                wanted[old.mount] = old
            else:
                print("changed")
    allow_mounts([*wanted])
    for bucket in wanted.values():
        if not (bucket.directory / "bucket.json").exists():
            save(bucket)
            print("changed")
            if bucket.access != "rw" and is_empty(bucket):  # a mistyped prefix is no error to the service
                print(f"warning {bucket} is empty, and so is {bucket.mount}; check its name")
        run("systemctl", "enable", "--no-reload", bucket.unit)
        start(bucket)
    run("systemctl", "restart", "--no-block", MONITOR)  # only workers have it


def check() -> None:
    for bucket in load().values():
        start(bucket)
        if problem := probe(bucket, write=False):
            raise BucketError(problem)


def is_mount_alive(mount: str) -> bool:
    """Return whether rclone answers at a mount point. This sends no request to the bucket."""
    if get_mounted_type(mount) != "fuse.rclone":
        return False
    # Unlike `run`, this does not wait for a process that the mount blocks.
    stat = subprocess.Popen(["stat", "-f", mount], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        return not stat.wait(HANG_SECONDS)
    except subprocess.TimeoutExpired:
        stat.kill()
        return False


def iter_faults() -> Iterator[str]:
    """Yield a bucket's current fault or an empty string, every few seconds until there are no buckets."""
    due: dict[str, float] = {}
    failures = dict.fromkeys(load(), int(FAULT.exists()))  # of listings in a row; one may be transient
    while buckets := load():
        faults = [f"the mount at {mount} is down" for mount in buckets if not is_mount_alive(mount)]
        for mount, bucket in buckets.items():
            if not faults and time.monotonic() >= due.get(mount, 0):
                problem = probe(bucket, write=False)
                if problem and not failures.get(mount):
                    print(problem, flush=True)
                failures[mount] = failures.get(mount, 0) + 1 if problem else 0
                due[mount] = time.monotonic() + (RELISTING_SECONDS if problem else LISTING_SECONDS)
            if failures.get(mount, 0) > 1:
                faults.append(f"the bucket at {mount} cannot be listed")
        yield faults[0] if faults else ""
        time.sleep(MONITOR_SECONDS)
    yield ""


def monitor(*gate: str) -> None:
    """Keep the node closed during a fault, even if someone reopens it. Retry until the scheduler answers."""
    is_open = False  # unknown, since the scheduler remembers a closed node across reboots
    for fault in iter_faults():
        if fault:
            FAULT.write_text(f"{fault}\n")
        else:
            FAULT.unlink(missing_ok=True)
        if fault or not is_open:
            is_open = run(*gate, fault, timeout=60)[0] and not fault


def serve(bucket: Bucket, user: str = "root") -> None:
    # Everyone has access, but the kernel lets only the owner copy permissions, as `sed -i` does.
    owner = pwd.getpwnam(user)
    if get_mounted_type(bucket.mount) == "fuse.rclone":  # left by a process that died
        run("umount", "--lazy", bucket.mount)
    Path(bucket.mount).mkdir(parents=True, exist_ok=True)
    CACHES.mkdir(mode=0o700, exist_ok=True)
    options = [
        f"--config={bucket.directory}/rclone.conf",
        f"--cache-dir={bucket.cache}",
        "--allow-other",
        "--umask=000",
        f"--uid={owner.pw_uid}",
        f"--gid={owner.pw_gid}",
        "--dir-cache-time=10s",  # how soon other nodes' files appear
        "--use-server-modtime",  # saves a request per file in listings
        "--vfs-write-back=1s",
        "--vfs-cache-max-age=1m",
        "--vfs-cache-mode=writes" if bucket.access == "rw" else "--read-only",
        *(["--no-checksum"] if bucket.service == "s3" else []),  # when reading
    ]
    command = [*build_rclone_command(bucket), "mount", *options, f"bucket:{bucket.path}", bucket.mount]
    os.execvp(command[0], command)  # noqa: S606


def main(command: str, argument: str = "", *others: str) -> None:
    os.umask(0o022)
    if command == "apply":
        apply(json.load(sys.stdin))
    elif command == "check":
        check()
    elif command == "flush":
        for bucket in load().values():
            print(flush(bucket, may_restart=argument == "first"))
    elif command == "monitor":
        monitor(argument, *others)
    elif command == "serve":
        serve(load()[argument], *others)
    elif command == "stop" and run("systemctl", "is-system-running")[1].strip() == "stopping":
        wait_for_uploads(load()[argument], SHUTDOWN_SECONDS)


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (BucketError, OSError) as error:
        sys.exit(str(error))
