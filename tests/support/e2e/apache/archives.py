"""Provides the Hadoop and Spark archives for tests.

Set ``ELASTICLUSTER_TEST_HADOOP`` or ``ELASTICLUSTER_TEST_SPARK`` to the path of Apache's release archive to
test with it. Otherwise, an archive with the same layout is assembled from the real jars.
The jars come from Maven Central and PyPI and are cached in the checkout's ``.cache`` directory.
``python tests/support/e2e/apache/archives.py [hadoop] [spark]`` prints the archive paths.
"""

from __future__ import annotations

import fcntl
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Callable
from pathlib import Path
from zipfile import ZipFile

HERE = Path(__file__).resolve().parent
CACHE = HERE.parents[3] / ".cache/apache"
HADOOP = "3.5.0"
SPARK = "4.3.0"
COMMANDS = ("hadoop", "hdfs", "mapred", "yarn")
PARTS = (
    "mapreduce",
    "yarn",
    "hdfs",
    "common",
)  # folders of a release, and what names of its jars have in them
LEFT_OUT = (  # half of Spark's size: nothing that Spark's core, SQL or YARN need
    *(
        "arpack*",
        "blas*",
        "breeze*",
        "cats*",
        "connect-repl",
        "datanucleus*",
        "derby*",
        "hive-*",
        "kubernetes*",
    ),
    *(
        "lapack*",
        "netty-tcnative*",
        "rocksdbjni*",
        "spark-connect*",
        "spark-hive*",
        "spark-kubernetes*",
        "spark-mllib*",
    ),
    *("spire*", "vertx*"),
)


def hadoop() -> Path:
    """Return ``hadoop-VERSION.tar.gz``. An assembled one has substitute launch scripts."""
    return _select("ELASTICLUSTER_TEST_HADOOP", f"hadoop-{HADOOP}.tar.gz", _fill_hadoop)


def spark() -> Path:
    """Return ``spark-VERSION-bin-hadoop3.tgz``. An assembled one lacks rarely used libraries."""
    return _select("ELASTICLUSTER_TEST_SPARK", f"spark-{SPARK}-bin-hadoop3.tgz", _fill_spark)


def _select(variable: str, name: str, fill: Callable[[Path], None]) -> Path:
    """Return the archive that an environment variable names, or an assembled one if it is unset."""
    if not (value := os.environ.get(variable)):
        return _made(name, fill)
    archive = Path(value).absolute()
    if archive.name != name or not archive.is_file():  # images derive the version from the name
        raise ValueError(f"{variable} must be the path of a file named {name}, not {value}")
    return archive


def _made(name: str, fill: Callable[[Path], None]) -> Path:
    """Return a cached archive, rebuilding it if it is missing or older than its sources."""
    archive = CACHE / name
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / f".{name}.lock").open("w") as lock:  # several processes run tests
        fcntl.flock(lock, fcntl.LOCK_EX)
        sources = max(path.stat().st_mtime for path in HERE.iterdir() if path.is_file())
        if not archive.exists() or archive.stat().st_mtime < sources:
            with tempfile.TemporaryDirectory(dir=CACHE) as folder:
                fill(Path(folder, "release"))
                part = Path(folder, name)
                with tarfile.open(part, "w:gz", compresslevel=0) as tar:  # jars are compressed
                    tar.add(Path(folder, "release"), name.partition(".t")[0])
                part.rename(archive)
    return archive


def _fill_hadoop(release: Path) -> None:
    share = release / "share/hadoop"
    jars = share / "common/lib"
    command = ["mvn", "--batch-mode", "--quiet", f"--file={HERE / 'pom.xml'}", "dependency:copy-dependencies"]
    command += ["-DincludeScope=runtime", f"-DoutputDirectory={jars}"]
    subprocess.run(command, stdout=2, check=True)  # Maven prints color codes, and stdout is for the path
    for jar in jars.glob("hadoop-*.jar"):
        part = next((part for part in PARTS if f"-{part}-" in jar.name), "common")
        (share / part).mkdir(exist_ok=True)
        jar.rename(share / part / jar.name)
    (tests,) = share.glob("hdfs/hadoop-hdfs-*-tests.jar")
    with ZipFile(tests) as jar:  # which has the web pages, as files
        for name in jar.namelist():
            if name.startswith("webapps/"):
                jar.extract(name, share / "hdfs")
    tests.unlink()
    (release / "bin").mkdir()
    for name in COMMANDS:
        shutil.copy(HERE / "launcher", release / "bin" / name)


def _fill_spark(release: Path) -> None:
    """Rearrange the ``pyspark`` source package, which contains all of Spark, into the release layout."""
    with tempfile.TemporaryDirectory(dir=release.parent) as folder:
        options = ["--quiet", "--no-deps", "--no-binary=:all:", f"--dest={folder}"]
        subprocess.run([sys.executable, "-m", "pip", "download", *options, f"pyspark=={SPARK}"], check=True)
        with tarfile.open(next(Path(folder).glob("pyspark-*.tar.gz"))) as tar:
            tar.extraction_filter = getattr(tarfile, "data_filter", None)  # new in Python 3.11.4
            tar.extractall(folder)  # noqa: S202
        (source,) = Path(folder).glob("pyspark-*/")
        (source / "deps").rename(release)
        (release / "python").mkdir()
        (source / "lib").rename(release / "python/lib")
        (source / "pyspark").rename(release / "python/pyspark")
    for pattern in LEFT_OUT:
        for path in (release / "jars").glob(pattern):
            shutil.rmtree(path) if path.is_dir() else path.unlink()


if __name__ == "__main__":
    makers = {"hadoop": hadoop, "spark": spark}
    for wanted in sys.argv[1:] or makers:
        sys.stdout.write(f"{makers[wanted]()}\n")
