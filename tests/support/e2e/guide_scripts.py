"""Job scripts of the kinds that universities' Slurm guides teach, with the requests that those make.

The programs that they run are in `FILES`. Like the guides' scripts, they load modules from another site.
"""

from typing import NamedTuple


class Script(NamedTuple):
    """`directives` are separated by semicolons. `expected` is in the output or, if `rejected`, the advice."""

    directives: str
    commands: str
    expected: str
    rejected: bool = False

    @property
    def text(self):
        header = "".join(f"#SBATCH {directive.strip()}\n" for directive in self.directives.split(";"))
        return f"#!/bin/bash\n{header}\n{self.commands}\n"


FILES = {
    "threads.c": """#include <omp.h>
#include <stdio.h>
int main(void) { printf("threads: %d\\n", omp_get_max_threads()); }
""",
    "ranks.c": """#include <mpi.h>
#include <omp.h>
#include <stdio.h>
#include <unistd.h>
int main(void) {
    int size;
    MPI_Init(NULL, NULL);
    sleep(1);
    MPI_Comm_size(MPI_COMM_WORLD, &size);
    printf("ranks: %d, threads: %d\\n", size, omp_get_max_threads());
    return MPI_Finalize();
}
""",
    "squares.py": """import multiprocessing, os
if __name__ == "__main__":
    count = int(os.environ["SLURM_CPUS_PER_TASK"])
    with multiprocessing.Pool(count) as pool:
        print("squares:", sum(pool.starmap(pow, [(number, 2) for number in range(count)])))
""",
    "input_2": "the second input\n",
    "input_1": "the first input\n",
}
PREPARE = """set -e
gcc -fopenmp -o ~/threads threads.c
mpicc -fopenmp -o ~/ranks ranks.c
conda create --quiet --yes --name study
"""

_ONE = "--nodes=1; --ntasks=1"
_MAIL = "--mail-type=begin,end; --mail-user=someone@example.org"
_THREADS = "export OMP_NUM_THREADS=$SLURM_CPUS_PER_TASK\n"
# mpirun wants a core for each process, so it has to see the CPUs that the test's nodes claim to have.
_MPIRUN = "HWLOC_SYNTHETIC='core:8 pu:1' mpirun"
_GREETING = 'echo "Job $SLURM_JOB_NAME ran as $USER"'

# The universities are inferred from each script's directives and module names, and only partly confirmed.
SCRIPTS = {
    # Princeton University
    "python": Script(
        f"--job-name=solve; {_ONE}; --cpus-per-task=1; --mem-per-cpu=4G; --time=00:10:00; {_MAIL}",
        "module purge\nmodule load anaconda3/2026.7\npython -c 'print(6 * 7)'",
        "42",
    ),
    "array-with-two-logs": Script(
        f"--output=slurm-%A.%a.out; --error=slurm-%A.%a.err; {_ONE}; --mem-per-cpu=4G; --array=0-2",
        'module purge\nmodule load anaconda3/2026.7\necho "task $SLURM_ARRAY_TASK_ID of $SLURM_ARRAY_JOB_ID"',
        "task 2 of ",
    ),
    "eight-threads": Script(
        f"{_ONE}; --cpus-per-task=8; --mem-per-cpu=4G; --time=00:10:00; --mail-type=all",
        f"{_THREADS}module purge\nmodule load intel-oneapi/2024.2\n~/threads",
        "threads: 8",
    ),
    "process-pool": Script(
        f"{_ONE}; --cpus-per-task=4; --mem-per-cpu=4G; --time=00:10:00; {_MAIL}",
        "module purge\nmodule load anaconda3/2026.7\nsrun python squares.py",
        "squares: 14",
    ),
    "one-gpu": Script(
        f"{_ONE}; --mem-per-cpu=4G; --gres=gpu:1; --time=00:10:00",
        "module purge\nmodule load cudatoolkit/12.3\nnvidia-smi",
        "config set lab compute.flavor=FLAVOR",
        rejected=True,
    ),
    # Yale University
    "minimal": Script("--job-name=first; --time=10:00", _GREETING, "Job first ran as debian"),
    "openmp": Script(
        "--output=threads.txt; --ntasks=1; --cpus-per-task=4; --time=10:00",
        f"{_THREADS}~/threads",
        "threads: 4",
    ),
    "mpirun": Script("--output=ranks.txt; --ntasks=4; --time=10:00", f"{_MPIRUN} ~/ranks", "ranks: 4,"),
    "source-activate": Script(
        "--job-name=analysis; -t 5:00:00",
        "module load miniconda\nsource activate study\necho in $CONDA_DEFAULT_ENV",
        "in study",
    ),
    "conda-activate": Script(
        "--cpus-per-task 4; --mem-per-cpu=6000",
        "module reset\nmodule load miniconda\nconda activate study\necho in $CONDA_DEFAULT_ENV",
        "in study",
    ),
    "hybrid-on-forty-cpus": Script(
        "--ntasks=8; --cpus-per-task=5; --nodes=2; --time=10:00",
        f"{_THREADS}{_MPIRUN} ~/ranks",
        "config set lab compute.flavor=FLAVOR",
        rejected=True,
    ),
    # Aalto University
    "serial-step": Script(
        "--time=00:05:00; --mem=100M; --output=step.out", f"srun {_GREETING}", "ran as debian"
    ),
    "array-of-inputs": Script(
        "--time=01:00:00; --mem=1G; --array=1-2", "srun cat input_$SLURM_ARRAY_TASK_ID", "the second input"
    ),
    "local-disk": Script(
        "--time=12:00:00; --mem-per-cpu=2000M; --tmp=1G",
        "mkdir /tmp/$SLURM_JOB_ID && cd /tmp/$SLURM_JOB_ID\ntrap 'rm -r \"$PWD\"' EXIT\n"
        "cp $SLURM_SUBMIT_DIR/input_1 . && tr a-z A-Z <input_1 | tee $SLURM_SUBMIT_DIR/upper",
        "THE FIRST INPUT",
    ),
    "srun-mpi": Script(
        "--time=00:10:00; --mem=500M; --output=pair.out; --nodes=1; --ntasks=2",
        "module load openmpi/4.1.6\nsrun ~/ranks",
        "ranks: 2,",
    ),
    "processor-type": Script(
        "--time=00:10:00; --mem-per-cpu=200M; --nodes=1; --ntasks-per-node=8; --constraint=hsw",
        "module load openmpi/4.1.6\nsrun ~/ranks",
        "config set lab compute.slurm_features+=NAME",
        rejected=True,
    ),
    # University of Sheffield
    "redirections": Script(
        "--mem=5G", "module load apps/gcc/words\nwc -w <input_1 >count; sed 's/$/ words/' count", "3 words"
    ),
    "mail-on-failure": Script(
        "--mem=16G; --cpus-per-task=4; --mail-user=me@example.org; --mail-type=FAIL; --output=log.%j.out",
        f"module load compilers/gcc/5.2\n{_THREADS}~/threads",
        "threads: 4",
    ),
    # University of Colorado Boulder
    "partition-and-qos": Script(
        f"{_ONE}; --time=00:10:00; --partition=atesting; --qos=testing; --output=sample-%j.out",
        f"module purge\nmodule load intel\n{_GREETING}",
        "config set lab 'slurm_partitions+=atesting: {}'",
        rejected=True,
    ),
    "array-in-a-partition": Script(
        f"{_ONE}; --partition=atesting; --qos=testing; --array=1-3; --output=part-%A-%a.out",
        f"module purge\n{_GREETING}",
        "config set lab 'slurm_partitions+=atesting: {}'",
        rejected=True,
    ),
}
