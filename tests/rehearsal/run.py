"""``run`` on a temporary cluster, with an upload, a follow-on job, scratch space and buckets."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator

from tests.clouds.ec2.virtual.addresses import S3_PORT, SERVICES
from tests.clouds.ec2.virtual.network import enter
from tests.clouds.seaweed import install_seaweed, s3_server
from tests.rehearsal.base import Rehearsal, format_settings
from tests.rehearsal.client import HOME

TEMPLATE = "once"
HOURLY_COST = 0.1
FILES = {
    "job.sh": """\
#!/bin/sh
set -e
cat /data/chr1 sample.txt >"$TMPDIR/both"
sort "$TMPDIR/both" >sorted.txt
echo "$1 on $(hostname): $(stat -fc %T .), $(findmnt -no TARGET -T "$TMPDIR")"
sbatch --quiet --dependency="afterok:$SLURM_JOB_ID" publish.sh
""",
    "input/sample.txt": "ACGT\n",
    "input/publish.sh": "#!/bin/sh -e\ncp sorted.txt /results/sorted.txt\nwc -l <sorted.txt >count.txt\n",
}
SORTED = "ACGT\nGATTACA\n"


class RunRehearsal(Rehearsal):
    name = "run"
    steps = ("init", "run", "results", "usage")

    @contextlib.contextmanager
    def provide_services(self) -> Iterator[None]:
        (self.directory / "s3").mkdir(exist_ok=True)
        install_seaweed()
        with contextlib.ExitStack() as stack:
            with enter(self.cloud.network.cloud):
                self.s3 = stack.enter_context(s3_server(self.directory / "s3", SERVICES, S3_PORT))
            yield

    def init(self) -> None:
        (self.client.home / f".elasticluster/config.d/{TEMPLATE}.conf").unlink(missing_ok=True)
        self.s3.write_key(self.client.home / "bucket.key")
        self.client.write(FILES)
        settings = format_settings(
            hourly_cost=HOURLY_COST,
            scratch="/scratch",
            buckets="s3:genomes/human:/data:ro, s3:results:/results",
            bucket_endpoint=self.s3.url,
            bucket_key_file=f"{HOME}/bucket.key",
        )
        self.client.run("init", "aws", "--name", TEMPLATE, "--flavor", "c5d.large", *settings)

    def run(self) -> None:
        if unfinished := json.loads(self.client.run("list", "--json")):
            output = self.client.run("run", "--attach", unfinished[0]["name"])
        else:
            output = self.client.run("run", TEMPLATE, "job.sh", "--upload=input", "--results=out", "--", "42")
        self.note(output=output)

    def results(self) -> None:
        assert self.progress.notes["output"] == "42 on compute001: nfs, /scratch\n"
        fetched = {file.name: file.read_text() for file in (self.client.home / "out").glob("*.txt")}
        assert fetched == {"sorted.txt": SORTED, "count.txt": "2\n"}
        with enter(self.cloud.network.cloud):
            assert self.s3.read("results", "sorted.txt").decode() == SORTED
        assert json.loads(self.client.run("list", "--json")) == []
        self.assert_account_is_empty()

    def usage(self) -> None:
        (cluster,) = json.loads(self.client.run("usage", "--json"))
        self.assert_usage_matches_bill(cluster["selector"], HOURLY_COST)
