#!/usr/bin/python3
# ruff: noqa: T201 - standalone script
"""PBS-compatible ``qsub`` for Slurm.

``qsub [OPTION …] [SCRIPT [ARGUMENT …]]`` or ``qsub [OPTION …] -- PROGRAM [ARGUMENT …]``. Options may also
follow the script; the script's own options go after ``--``. Reads standard input if SCRIPT is omitted or
``-``. Accepts TORQUE and OpenPBS options and ``#PBS`` directives, and prints the job ID. Requests that Slurm
cannot honor are never ignored: they fail with an error that names the line.
"""

from __future__ import annotations

import getopt
import math
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

JOB_WRAPPER = "/usr/local/libexec/pbs-job"  # sets the PBS variables and runs the script
OPTSTRING = "a:A:b:c:C:d:D:e:EfF:hi:Ij:J:k:K:l:L:m:M:nN:o:p:P:q:r:R:S:t:T:u:v:Vw:W:xXz"
COMMAND_LINE = "the command line"
DIRECTIVE_RE = re.compile(r"""\s*#PBS(?=[\s-])((?:\\.|'[^']*'|"[^"]*"|\S|\s(?!#))*)""")  # without a comment
LAYOUTS = ("nodes", "select", "procs")
CHUNK_RESOURCES = ("ncpus", "mpiprocs", "ompthreads", "ngpus", "gpus")
PLACES = {"free", "pack", "scatter", "vscatter", "excl", "exclhost", "shared"}
DEFAULT_QUEUES = ("batch", "workq")  # default queue names in TORQUE and OpenPBS
BATCH_ONLY = ("--kill-on-invalid-dep", "--no-requeue", "--requeue", "--wait")
MAIL = {"a": "FAIL", "b": "BEGIN", "e": "END", "n": "NONE"}
INHERITED_VARIABLES = (
    "HOME",
    "LANG",
    "LOGNAME",
    "MAIL",
    "PATH",
    "SHELL",
    "TZ",
    "USER",
)  # passed to every job


class Request(NamedTuple):
    """An option (``-N``) or ``-l`` resource (``walltime``), with its value and source location."""

    name: str
    value: str
    where: str


class SubmissionError(Exception):
    """The job request is invalid or unsupported."""


def request_error(request: Request, reason: str) -> SubmissionError:
    """Build an error that includes the request and its source location."""
    text = (
        f"{request.name} {request.value}"
        if request.name.startswith("-")
        else f"-l {request.name}={request.value}"
    )
    return SubmissionError(f"{request.where}: {text.strip()}: {reason}")


# Option parsing


def parse_options(argv: Sequence[str], where: str) -> tuple[list[Request], list[str]]:
    """Split a command line into options and positional arguments."""
    try:
        options, rest = getopt.gnu_getopt([*argv], OPTSTRING)
    except getopt.GetoptError as exc:
        hint = "; put the script's own options after --" if where == COMMAND_LINE else ""
        raise SubmissionError(f"{where}: {exc}{hint}") from None
    return [Request(name, value, where) for name, value in options], rest


def parse_directives(script: str, name: str) -> list[Request]:
    """Parse ``#PBS`` directives up to the first non-comment line."""
    result = []
    for number, line in enumerate(script.splitlines(), 1):
        if line.strip() and not line.lstrip().startswith(("#", ":")):
            break
        if directive := DIRECTIVE_RE.match(line):
            where = f"{name}, line {number}"
            try:
                options, rest = parse_options(shlex.split(directive[1]), where)
            except ValueError as exc:
                raise SubmissionError(f"{where}: {exc}") from None
            if rest:
                raise SubmissionError(f"{where}: expected options such as -N NAME, not '{' '.join(rest)}'")
            result += options
    return result


def parse_resources(options: Sequence[Request]) -> dict[str, Request]:
    """Collect ``-l`` resources by name. Later values override earlier ones."""
    result = {}
    for option in options:
        for text in option.value.split(",") if option.name == "-l" else ():
            name, _, value = text.partition("=")
            result[name.strip()] = Request(name.strip(), value.strip(), option.where)
    return result


def merge_resources(
    from_script: Mapping[str, Request], from_cli: Mapping[str, Request]
) -> dict[str, Request]:
    """Merge script and command-line resources. A command-line layout replaces the script's entirely."""
    layout_names = {*LAYOUTS, *CHUNK_RESOURCES}
    if not from_cli.keys() & layout_names:
        return {**from_script, **from_cli}
    layout = next((from_script[name] for name in LAYOUTS if name in from_script), None)
    if layout and layout.value != "1" and not from_cli.keys() & {*LAYOUTS}:
        part = next(from_cli[name] for name in CHUNK_RESOURCES if name in from_cli)
        replaced = f"-l {layout.name}={layout.value} of {layout.where}"
        raise request_error(
            part, f"would replace {replaced}: specify the full layout, e.g. -l nodes=2:ppn=4:gpus=1"
        )
    return {**{name: item for name, item in from_script.items() if name not in layout_names}, **from_cli}


# Sizes


def parse_minutes(request: Request) -> int:
    """Convert ``[[[DAYS:]HOURS:]MINUTES:]SECONDS`` to minutes, rounding up."""
    if not re.fullmatch(r"\d+(:\d+){0,3}(\.\d+)?", request.value):
        raise request_error(request, "expected a duration such as 01:30:00, or a number of seconds")
    parts = [float(part) for part in reversed(request.value.split(":"))]
    sizes = zip(parts, (1, 60, 3600, 86400))  # noqa: B905 - nodes may have Python 3.9
    seconds = sum(part * size for part, size in sizes)
    return max(1, math.ceil(seconds / 60))


def parse_megabytes(request: Request, text: str) -> int:
    """Convert a size such as ``4gb`` to MB, rounding up. The default unit is bytes; a word is 8 bytes."""
    match = re.fullmatch(r"(\d+)([kmgtp]?)([bw]?)", text.lower())
    if not match:
        raise request_error(request, "expected a size such as 4gb")
    size = int(match[1]) * 1024 ** " kmgtp".index(match[2] or " ") * (8 if match[3] == "w" else 1)
    return max(1, math.ceil(size / 1024**2))


def parse_int(request: Request, text: str, *, minimum: int = 1) -> int:
    if not re.fullmatch("[0-9]+", text) or int(text) < minimum:
        raise request_error(request, f"expected a number, not '{text}'")
    return int(text)


# Nodes and processors


class Chunk(NamedTuple):
    """A PBS chunk: a set of resources allocated as a unit.

    Attributes:
        processes: number of ``PBS_NODEFILE`` entries.
        cpus: CPUs per process.
        threads: threads per process; 0 if unspecified.
        nodes: requested node names.
        features: required node features.
    """

    processes: int = 1
    cpus: int = 1
    gpus: int = 0
    megabytes: int = 0
    threads: int = 0
    nodes: tuple[str, ...] = ()
    features: tuple[str, ...] = ()


def parse_chunks(resources: Mapping[str, Request]) -> tuple[int, Chunk]:
    """Return the number of chunks requested and the resources per chunk."""
    layouts = [resources[name] for name in LAYOUTS if name in resources]
    if len(layouts) > 1:
        raise request_error(layouts[1], f"cannot be combined with '{layouts[0].name}'")
    job_wide = [resources[name] for name in CHUNK_RESOURCES if name in resources]
    if not layouts and not job_wide:
        return 1, Chunk()
    layout, shared = [*layouts, *job_wide][0], [f"{item.name}={item.value}" for item in job_wide]
    if layout.name not in ("nodes", "select"):
        return parse_int(layout, layout.value) if layouts else 1, parse_chunk(layout, shared)
    count, nodes, sizes = 0, [], set()
    for part in layout.value.split("+"):
        first, *fields = part.split(":")
        if "=" in first:  # `select` may leave out the number
            first, fields = "1", [first, *fields]
        if not first[:1].isdigit():
            nodes.append(first)
        count += parse_int(layout, first) if first[:1].isdigit() else 1
        sizes.add(tuple(sorted(fields)))
    if len(sizes) > 1:
        raise request_error(layout, "mixed node sizes are not supported: request the same resources on each")
    result = parse_chunk(layout, [*shared, *sizes.pop()])
    return count, result._replace(nodes=(*nodes, *result.nodes))


def parse_chunk(request: Request, fields: Sequence[str]) -> Chunk:
    """Parse fields such as ``ppn=4``, ``mem=2gb`` or a feature name."""
    sizes: dict[str, int] = {}
    nodes, features = [], []
    for field in fields:
        name, _, value = field.partition("=")
        if not value:
            features.append(name)
        elif name in ("host", "vnode"):
            nodes.append(value)
        elif name == "mem":
            sizes[name] = parse_megabytes(request, value)
        elif name in ("ppn", *CHUNK_RESOURCES):
            sizes[name.replace("ngpus", "gpus")] = parse_int(
                request, value, minimum=0 if "gpus" in name else 1
            )
        else:
            raise request_error(request, f"unsupported node resource '{name}'")
    processes = sizes.get("ppn") or sizes.get("mpiprocs", 1)
    return Chunk(
        processes=processes,
        cpus=math.ceil(sizes.get("ncpus", processes) / processes),
        gpus=sizes.get("gpus", 0),
        megabytes=sizes.get("mem", 0),
        threads=sizes.get("ompthreads", 0),
        nodes=tuple(nodes),
        features=tuple(features),
    )


def chunk_memory_mb(resources: Mapping[str, Request], count: int, chunk: Chunk) -> int:
    """Return the memory per chunk, or 0 if unspecified. Job-wide memory is split evenly."""
    for name in ("mem", "vmem"):
        if name in resources:
            return math.ceil(parse_megabytes(resources[name], resources[name].value) / count)
    for name in ("pmem", "pvmem"):
        if name in resources:
            return parse_megabytes(resources[name], resources[name].value) * chunk.processes
    return chunk.megabytes


def translate_placement(
    resources: Mapping[str, Request], place: Collection[str], count: int, chunk: Chunk
) -> tuple[list[str], int]:
    """Return Slurm's node and task options, and the chunks per node (0 if unconstrained)."""
    tasks = count * chunk.processes
    if count == 1 or "pack" in place:
        return ["--nodes=1", f"--ntasks={tasks}"], count
    if "nodes" in resources or "scatter" in place or "vscatter" in place:
        return [f"--nodes={count}", f"--ntasks-per-node={chunk.processes}"], 1
    return [f"--ntasks={tasks}"], 0  # let Slurm place the tasks


def translate_layout(resources: Mapping[str, Request]) -> list[str]:
    """Return Slurm's options for nodes, processors, memory and GPUs."""
    count, chunk = parse_chunks(resources)
    place = {*resources["place"].value.split(":")} if "place" in resources else set()
    if place - PLACES:
        raise request_error(resources["place"], f"expected one or more of {', '.join(sorted(PLACES))}")
    options, chunks_per_node = translate_placement(resources, place, count, chunk)
    chunk_mb = chunk_memory_mb(resources, count, chunk)
    if chunk.cpus > 1:
        options.append(f"--cpus-per-task={chunk.cpus}")
    if chunk_mb and chunks_per_node:
        options.append(f"--mem={chunk_mb * chunks_per_node}M")
    elif chunk_mb:
        options.append(f"--mem-per-cpu={math.ceil(chunk_mb / chunk.processes / chunk.cpus)}M")
    if chunk.gpus:
        options.append(
            f"--gres=gpu:{chunk.gpus * chunks_per_node}"
            if chunks_per_node
            else f"--gpus={chunk.gpus * count}"
        )
    if chunk.nodes:
        options.append(f"--nodelist={','.join(chunk.nodes)}")
    if chunk.features:
        options.append(f"--constraint={'&'.join(chunk.features)}")
    if place & {"excl", "exclhost"}:
        options.append("--exclusive")
    return options


def translate_resources(resources: Mapping[str, Request]) -> list[str]:
    known = {*LAYOUTS, *CHUNK_RESOURCES, "place", "mem", "vmem", "pmem", "pvmem", "walltime"}
    for item in resources.values():
        if item.name not in known:
            raise request_error(item, "resource not supported by Slurm: remove or replace it")
    return translate_layout(resources) + (
        [f"--time={parse_minutes(resources['walltime'])}"] if "walltime" in resources else []
    )


# Other options


def parse_start_time(request: Request) -> str:
    """Convert ``[[[[CC]YY]MM]DD]hhmm[.SS]`` to Slurm's time format."""
    digits = request.value.partition(".")[0]
    if not re.fullmatch("([0-9]{2}){2,6}", digits):
        raise request_error(request, "expected a time as hhmm or CCYYMMDDhhmm")
    if len(digits) == len("hhmm"):
        return f"{digits[:2]}:{digits[2:]}"  # today, or tomorrow if the time has passed
    full = time.strftime("%Y%m%d%H%M")[: -len(digits)] + digits
    return f"{full[:4]}-{full[4:6]}-{full[6:8]}T{full[8:10]}:{full[10:]}"


def translate_queue(request: Request) -> list[str]:
    """Return the ``--partition`` option, or nothing for the default queue."""
    name = request.value.partition("@")[0]
    partitions = run_command("sinfo", "--noheader", "--all", "--format=%R").split()
    if name and partitions and name not in partitions:
        if name in DEFAULT_QUEUES:
            return []
        raise request_error(
            request, f"unknown queue; available queues: {', '.join(dict.fromkeys(partitions))}"
        )
    return [f"--partition={name}"] if name else []


def validate_job_name(request: Request) -> list[str]:
    """Reject job names that are invalid in output file names. ``main`` sets ``--job-name``."""
    if "/" in request.value:
        raise request_error(request, "expected a name without '/'")
    return []


def translate_priority(request: Request) -> list[str]:
    """Translate ``-p`` to ``--nice``. Slurm users can only lower a job's priority."""
    if not re.fullmatch("[-+]?[0-9]+", request.value) or int(request.value) > 0:
        raise request_error(request, "expected 0 or less: Slurm does not allow users to raise job priority")
    return [f"--nice={-int(request.value)}"]


def translate_attributes(request: Request) -> list[str]:
    """Translate the ``-W`` attributes ``depend``, ``block`` and ``umask``."""
    result = []
    for text in re.split(r",(?=\w+=)", request.value):
        name, _, value = text.partition("=")
        if name == "depend":
            result += [f"--dependency={translate_dependencies(request, value)}", "--kill-on-invalid-dep=yes"]
        elif name == "block" and value.lower() in ("true", "false"):
            result += ["--wait"] if value.lower() == "true" else []
        elif name == "umask" and re.fullmatch("[0-7]+", value):
            os.umask(int(value, 8))  # the job inherits qsub's umask
        else:
            known = {"block": "expected block=true or block=false", "umask": "expected umask=022"}
            raise request_error(request, known.get(name, f"attribute '{name}' is not supported by Slurm"))
    return result


def translate_dependencies(request: Request, text: str) -> str:
    result = []
    for item in text.split(","):
        kind, *jobs = item.split(":")
        kind = {"afterstart": "after"}.get(kind.replace("array", ""), kind.replace("array", ""))
        if kind not in ("after", "afterok", "afternotok", "afterany") or not jobs:
            raise request_error(
                request, "expected after, afterok, afternotok or afterany, followed by job IDs"
            )
        result.append(":".join([kind, *map(to_slurm_id, jobs)]))
    return ",".join(result)


def to_slurm_id(text: str) -> str:
    """Convert a PBS job ID such as ``7.server``, ``7[]`` or ``7[1]`` to Slurm format."""
    return re.sub(r"\[([0-9]*)\].*|\..*", lambda match: f"_{match[1]}" if match[1] else "", text)


DIRECT_OPTIONS: Mapping[str, str] = {
    "-A": "--account={}",
    "-h": "--hold",
    "-J": "--array={}",
    "-M": "--mail-user={}",
    "-n": "--exclusive",
    "-P": "--wckey={}",
    "-t": "--array={}",
}
"""PBS options with a direct Slurm equivalent."""

TRANSLATORS: Mapping[str, Callable[[Request], list[str]]] = {
    "-a": lambda request: [f"--begin={parse_start_time(request)}"],
    "-m": lambda request: [f"--mail-type={','.join(MAIL[letter] for letter in request.value)}"],
    "-N": validate_job_name,
    "-p": translate_priority,
    "-q": translate_queue,
    "-r": lambda request: ["--requeue" if request.value == "y" else "--no-requeue"],
    "-W": translate_attributes,
}
VALUE_PATTERNS = {"-c": "[nsu]", "-j": "oe|eo|n", "-k": "[deon]+", "-m": "[abe]+|n", "-r": "[yn]"}
LOCAL_OPTIONS = {"-c", "-d", "-e", "-F", "-I", "-j", "-k", "-l", "-o", "-S", "-v", "-V", "-w", "-z"}


def translate(options: Sequence[Request]) -> list[str]:
    """Translate all but :data:`LOCAL_OPTIONS`. A repeated option overrides, except ``-W``."""
    result = []
    for request in {(item.name, item.value if item.name == "-W" else ""): item for item in options}.values():
        if not re.fullmatch(VALUE_PATTERNS.get(request.name, ".*"), request.value):
            raise request_error(request, f"expected {VALUE_PATTERNS[request.name]}")
        if request.name in DIRECT_OPTIONS:
            result.append(DIRECT_OPTIONS[request.name].format(request.value))
        elif request.name in TRANSLATORS:
            result += TRANSLATORS[request.name](request)
        elif request.name not in LOCAL_OPTIONS:
            raise request_error(request, "option not supported by Slurm")
    return result


# Files, variables and the script


def translate_output_paths(flags: Mapping[str, str], name: str) -> list[str]:
    """Return ``--output`` and ``--error``. Paths default to the submission directory."""
    separator = "-" if "-t" in flags else "." if "-J" in flags else ""
    number = f"%A{separator}%a" if separator else "%j"
    join = flags.get("-j", "n")
    result = []
    for letter, option in (("o", "--output"), ("e", "--error")):
        if join not in ("n", f"{letter}e", f"{letter}o"):
            continue
        kept = letter in flags.get("-k", "") and "d" not in flags["-k"]
        default_name = f"{name.replace('%', '%%')}.{letter}{number}"
        path = expand_path(flags.get(f"-{letter}", "").rpartition(":")[2], name, number)  # HOST:PATH
        if not path or path.endswith("/") or Path(path).is_dir():
            path = str(Path(path or (Path.home() if kept else ""), default_name))
        elif "-t" in flags and "%a" not in path and path != "/dev/null":
            path += "-%a"  # as TORQUE does; OpenPBS leaves it to the user
        directory = Path(path).absolute().parent
        if (
            "%" not in str(directory)
            and not directory.is_dir()
            and {Path.cwd(), Path.home()} & {*directory.parents}
        ):
            raise SubmissionError(f"-{letter} {path}: directory {directory} does not exist: create it first")
        result.append(f"{option if join == 'n' else '--output'}={path}")
    return result


def expand_path(path: str, name: str, number: str) -> str:
    """Expand variables in a path, since Slurm supports only its own ``%`` patterns."""
    patterns = {"PBS_JOBID": number, "PBS_ARRAYID": "%a", "PBS_ARRAY_INDEX": "%a"}
    variables = {**os.environ, "PBS_JOBNAME": name, "PBS_O_WORKDIR": get_working_directory()}
    known = {key: value.replace("%", "%%") for key, value in variables.items()} | patterns
    path = re.sub("^~(?=/|$)", "$HOME", path.replace("%", "%%").replace("^array_index^", "%a"))
    names = "|".join([*patterns, "PBS_JOBNAME", r"\w+"])
    return re.sub(rf"\$\{{?({names})\}}?", lambda match: known.get(match[1], match[0]), path)


def count_threads(resources: Mapping[str, Request]) -> int:
    """Return the threads per process, or 0 if PBS would leave it unset."""
    chunk = parse_chunks(resources)[1]
    return chunk.threads or (0 if "nodes" in resources or "procs" in resources else chunk.cpus)


def get_working_directory() -> str:
    """Return the current directory, preferring ``$PWD`` unless it is stale."""
    pwd = Path(os.environ.get("PWD", ""))
    is_current = pwd.is_absolute() and pwd.is_dir() and pwd.samefile(".")
    return str(pwd if is_current else Path.cwd())


def build_environment(flags: Mapping[str, str], threads: int) -> dict[str, str]:
    """Return the job's environment. With ``-V``, it inherits all of qsub's variables."""
    stale = ("SLURM_", "PBS_") if "-I" not in flags else ("PBS_",)  # set when submitting from inside a job
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(stale)}
    result = (
        inherited
        if "-V" in flags or "-I" in flags
        else {name: inherited[name] for name in INHERITED_VARIABLES if name in inherited}
    )
    result |= {name: os.environ[name] for name in ("SLURM_CONF",) if name in os.environ}
    result |= {f"PBS_O_{name}": inherited[name] for name in INHERITED_VARIABLES if name in inherited}
    result |= {"PBS_O_WORKDIR": get_working_directory(), "PBS_O_HOST": os.uname().nodename}
    if "-d" in flags or "-w" in flags:
        result["PBS_O_INITDIR"] = str(Path(flags.get("-d") or flags["-w"]).absolute())
    if threads:
        result.setdefault("OMP_NUM_THREADS", str(threads))
    return result | parse_variable_list(flags.get("-v", ""))


def parse_variable_list(text: str) -> dict[str, str]:
    """Parse the argument of ``-v``. Commas in values must be quoted or backslash-escaped."""
    result = {}
    for item in re.findall(r"""(?:\\.|(?<==)'[^']*'|(?<==)"[^"]*"|[^,])+""", text):
        name, is_set, value = item.strip().replace("\\,", ",").partition("=")
        if is_set:
            result[name.strip()] = re.sub(r"""^(['"])(.*)\1$""", r"\2", value, flags=re.DOTALL)
        elif name.isidentifier() or name in os.environ:
            result[name] = os.environ.get(name, "")
        elif name:
            raise SubmissionError(f"-v {name}: expected NAME or NAME=VALUE; quote values containing commas")
    return result


def parse_script_arguments(options: Sequence[Request]) -> list[str]:
    """Return the script arguments from the last ``-F`` option."""
    for request in reversed(options):
        if request.name == "-F":
            try:
                return shlex.split(request.value)
            except ValueError as exc:
                raise request_error(request, f"invalid shell quoting: {exc}") from None
    return []


def wrap_script(script: str, flags: Mapping[str, str]) -> str:
    """Point the script's shebang at :data:`JOB_WRAPPER`, which runs the original interpreter."""
    first, _, rest = script.partition("\n")
    shell = flags.get("-S", "").partition(",")[0].partition("@")[0]
    if first.startswith("#!"):
        shell = shell or first[2:].strip()
    else:
        rest = script
    options = "-V " if "-V" in flags else ""
    return f"#!{JOB_WRAPPER} {options}{shell or os.environ.get('SHELL', '/bin/sh')}\n{rest}"


def run_command(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def main(argv: Sequence[str]) -> int:
    """Submit a job, or start an interactive one; return the exit status."""
    from_cli, rest = parse_options(argv, COMMAND_LINE)
    interactive = any(option.name == "-I" for option in from_cli)
    name, script = "STDIN", ""
    if rest and "--" in argv[: len(argv) - len(rest)]:
        name, script, rest = Path(rest[0]).name, f"exec {shlex.join(rest)}\n", []
    elif rest and rest[0] != "-":
        name, script = Path(rest[0]).name, Path(rest[0]).read_text(errors="surrogateescape")
    elif not interactive:
        script = sys.stdin.read()
    from_script = parse_directives(script, name)
    resources = merge_resources(parse_resources(from_script), parse_resources(from_cli))
    flags = {option.name: option.value for option in (*from_script, *from_cli)}
    flags["-v"] = ",".join(option.value for option in (*from_script, *from_cli) if option.name == "-v")
    name = flags.get("-N", name)
    options = [f"--job-name={name}", *translate_resources(resources), *translate([*from_script, *from_cli])]
    variables = build_environment(flags, count_threads(resources))
    if interactive:
        options = [option for option in options if not option.startswith(BATCH_ONLY)]
        command = ["salloc", *options, "srun", "--interactive", "--preserve-env", "--pty", JOB_WRAPPER, ""]
        os.execvpe("salloc", command, variables)  # noqa: S606 - no shell needed
    with tempfile.NamedTemporaryFile("w", errors="surrogateescape") as file:
        file.write(wrap_script(script, flags))
        file.flush()
        command = [
            "sbatch",
            "--parsable",
            "--ignore-pbs",
            *translate_output_paths(flags, name),
            *options,
            file.name,
        ]
        command += [*parse_script_arguments([*from_script, *from_cli]), *rest[1:]]
        result = subprocess.run(command, env=variables, stdout=subprocess.PIPE, text=True, check=False)
    number = result.stdout.strip().partition(";")[0]
    if number and "-z" not in flags:
        print(f"{number}[]" if {"-t", "-J"} & flags.keys() else number)
    return result.returncode


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except (SubmissionError, OSError) as error:
        sys.exit(f"qsub: {error}")
