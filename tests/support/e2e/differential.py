"""Run job scripts both directly and with `run`, and collect everything that their author can observe.

Each script in `job_scripts` runs in a copy of `job_scripts/project`. Its `# expect:` line names text that it
must print, so that failing in the same way twice does not pass. An `# arguments:` line is optional.
"""

import base64
import io
import re
import shlex
import shutil
import tarfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from elasticluster import JsonRepository
from elasticluster.cluster import Run

CORPUS = Path(__file__).with_name("job_scripts")
THREADS = 4
# `run` creates these, but a user who submits directly has to.
LOG_DIRECTORIES = "logs/alpha logs/beta errors/array.sh errors/samples out err/sweep"
CONDOR_SUBMIT = """submit() {
    script=$1; shift; words=
    for word; do words="$words '${word//\\'/\\'\\'}'"; done
    { printf '%s\\n' "executable = $script" "arguments = \\"$words\\"" getenv=true should_transfer_files=no \\
        'output = condor-$(Cluster).$(Process).out' 'error = condor-$(Cluster).$(Process).err'
      sed -n 's/^#CONDOR //p' "$script"; grep -q '^#CONDOR queue' "$script" || echo queue
    } | condor_submit -terse -
}"""


@dataclass
class Scheduler:
    """Shell code that defines `submit`, lists the jobs that may yet run, and prints how `$job` ended.

    The first field of each line of the record is the exit code that `run` should return.
    """

    submit: str
    active: str
    record: str


SCHEDULERS = {
    "slurm": Scheduler(
        'submit() { case $1 in *.pbs) qsub "$@" ;; *) sbatch --parsable "$@" ;; esac; }',
        "squeue --noheader --me",
        "squeue -h -t all -j $job -O JobID:0' ',State:0' ',RestartCnt:0' ',NumCPUs:0' ',Name:0"
        # In Slurm 22.05, squeue does not print the exit code with the signal.
        ' | while read -r id rest; do echo $(scontrol -o show job $id | grep "^JobId=$id "'
        " | grep -Po ' ExitCode=\\K\\S+') $rest; done"
        " | awk -F'[: ]' '{ print ($2 ? 128 + $2 : $1 == 0 && /CANCELLED/ ? 255 : $1), $0 }'",
    ),
    "gridengine": Scheduler(
        'submit() { qsub -terse -cwd "$@"; }',
        "qstat | tail -n +3 | grep -v Eqw",
        'qacct -j $job | awk \'/^(jobname|slots|failed)/ { seen = seen " " $2 }'
        ' /^exit_status/ { print $2 seen; seen = "" }\'',
    ),
    "htcondor": Scheduler(
        CONDOR_SUBMIT,
        "condor_q -af ClusterId",
        "condor_history $job -af 'ExitBySignal =?= true ? 128 + ExitSignal : ExitCode ?: 0'"
        " ExitBySignal JobStatus NumJobStarts",
    ),
}


@dataclass
class Observation:
    exit_code: int
    record: list[str]
    files: list[tuple[str, str]]


@dataclass
class Comparison:
    expected: str
    streamed: str
    direct: Observation
    under_run: Observation

    def check(self):
        assert self.expected in "".join(text for _, text in self.direct.files), self.direct
        assert self.under_run.files == self.direct.files
        assert self.under_run.record == self.direct.record
        assert self.under_run.exit_code == self.direct.exit_code
        assert self.expected in self.streamed


def read_header(script, name):
    return "".join(re.findall(rf"(?m)^# {name}: (.*)", script.read_text()))


def normalize(text):
    """Remove what differs between any two jobs: directories, the script's copy and Slurm's own messages."""
    text = re.sub(r"/home/\w+/(direct/\d+|elasticluster-runs/[^/]+/work)", "DIRECTORY", text)
    text = re.sub(r"(?m)^\S+(?=: line \d)", "SCRIPT", text)
    return re.sub(r"(?m)^.*error: (\*\*\* JOB |_handle_signal_container: ).*\n", "", text)


def read_files(directory, uploaded):
    files = []
    for path in filter(Path.is_file, directory.rglob("*")):
        name = str(path.relative_to(directory))
        if not (uploaded / name).exists():
            name = re.sub(r"(slurm-|condor-|samples-|\.[oe]|directive\.)\d+", r"\1ID", name)
            files.append((name, normalize(path.read_text())))
    return sorted(files)


def finish(run):
    chunks = []
    return run.wait(chunks.append, chunks.append), b"".join(chunks).decode()


def compare(user, cluster, scheduler, names, directory):
    """Run these scripts of the corpus both ways, all at once. Return a `Comparison` for each name."""

    def shell(*lines):
        return user.ok("ssh", cluster, "--", "LANG=C.UTF-8 bash -l", stdin="\n".join([*lines, ""]))

    system, scripts = SCHEDULERS[scheduler], [CORPUS / name for name in names]
    arguments = [shlex.split(read_header(script, "arguments")) for script in scripts]
    projects = [directory / "projects" / str(index) for index in range(len(scripts))]
    commands = []
    for script, project, args in zip(scripts, projects, arguments, strict=True):
        shutil.copytree(CORPUS / "project", project)
        Path(shutil.copy(script, project)).chmod(0o755)
        command = f"submit {shlex.join([script.name, *args])} </dev/null | grep -Eo '^[0-9]+'"
        commands.append(f"cd ~/direct/{project.name}; mkdir -p {LOG_DIRECTORIES}; {command}")
    user.ok("cp", f"{directory}/projects/", f"{cluster}:direct")
    direct_jobs = shell(system.submit, *commands).split()

    def submit(script, project, args):
        opened = JsonRepository(str(user.home / ".elasticluster/storage")).get(cluster)
        results = directory / "results" / project.name
        run = Run.create(opened, project / script.name, args, upload=project, results=results)
        assert run.submit(), run.wait().error
        return run

    with ThreadPoolExecutor(THREADS) as pool:
        runs = [*pool.map(submit, scripts, projects, arguments)]

    shell(f'while [ -n "$({system.active})" ]; do ((SECONDS < 500)) || exit 1; sleep 2; done')
    jobs = [*direct_jobs, *(f"$(readlink elasticluster-runs/{run.name}/first-job)" for run in runs)]
    records = shell(*(f"job={job}; {system.record}; echo ==" for job in jobs)).split("==\n")
    records = [record.splitlines() for record in records]
    archive = base64.b64decode(shell("tar -c direct | base64; rm -r direct"))
    with tarfile.open(fileobj=io.BytesIO(archive)) as files:
        files.extraction_filter = getattr(tarfile, "data_filter", None)  # new in Python 3.11.4
        files.extractall(directory)  # noqa: S202

    with ThreadPoolExecutor(THREADS) as pool:
        outcomes = [*pool.map(finish, runs)]
    comparisons = {}
    for index, (name, project) in enumerate(zip(names, projects, strict=True)):
        direct, (result, streamed) = records[index], outcomes[index]
        comparisons[name] = Comparison(
            read_header(CORPUS / name, "expect"),
            streamed,
            Observation(
                int(direct[-1].split()[0]), direct, read_files(directory / "direct" / project.name, project)
            ),
            Observation(result.exit_code, records[len(runs) + index], read_files(result.directory, project)),
        )
    return comparisons
