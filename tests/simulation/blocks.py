"""`with` blocks that end in an error, and the later blocks that pick up their clusters."""

import contextlib
import warnings

from tests.simulation.data import HOME
from tests.simulation.world import print_event

import elasticluster
from elasticluster._node.files.tree import Entry
from elasticluster.cluster._core.handle import Handle

TURNS = ["fail_in_block"] * 2
ERRORS = [AttributeError, KeyboardInterrupt, SystemExit]


class Blocks:
    """The model of the data judges every deletion. Here, a cluster must also go once nothing is unsaved."""

    def __init__(self, semester):
        self._semester, self._unsaved, self._count = semester, {}, 0

    def fail_in_block(self):
        semester, self._unsaved = self._semester, {}
        error, is_marked = semester.random.choice(ERRORS), True
        for _ in range(3):
            step = self._run_block(error)
            is_marked &= semester.is_reliable and not step.result.code
            semester.end_faults()
            if "block" not in semester.state.records:
                break
            assert self._unsaved or not is_marked, "a block keeps a cluster that has nothing to lose"
            semester.pass_time(semester.random.uniform(0, 3) * 3600)
            error = semester.random.choice([*ERRORS, *[None] * 5])
        semester.stop_temporary_clusters()

    def _run_block(self, error):
        def program(_creator):
            with warnings.catch_warnings(record=True) as caught:
                warnings.simplefilter("always")
                try:
                    with contextlib.suppress(*ERRORS), elasticluster.start("b", "block") as cluster:
                        cluster.listener = print_event
                        self._work(cluster, error)
                finally:
                    print(*(item.message for item in caught), sep="\n")  # noqa: T201

        semester = self._semester
        return semester.execute("Python: with block", lambda: semester.world.call(program))

    def _work(self, cluster, error):
        semester, site = self._semester, self._semester.site
        server = cluster.record.node(cluster.record.home_server).instance_id
        for _ in range(semester.random.randint(0, 2) if error else 0):
            self._count += 1
            name = f"output{self._count}"
            copy = semester.world.directory / name
            self._unsaved[name] = (site.nodes.write_file(server, f"/home/ubuntu/{name}"), copy)
            site.data.write(HOME, server, copy)
        for name in [name for name in self._unsaved if semester.chance(0.3 if error else 0.8)]:
            mtime, copy = self._unsaved.pop(name)
            copy.touch()
            Handle.of(cluster).block.note_saved({Entry(name, 0o100644, 1, mtime, ""): "/home/ubuntu"})
        semester.note(f"# the block leaves {[*self._unsaved]}, and raises {error}")
        site.now += 1
        if semester.chance(0.3):
            semester.inject_faults("node command", "node scheduler", "cloud stopped")
        if error:
            raise error(1)
