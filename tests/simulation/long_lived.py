"""The turns of a semester in which nodes get another flavor, or the frontend is replaced."""

from tests.simulation.site import PRICES, TERMINATED

HOUR = 3600


class LongLived:
    """A part of :class:`tests.simulation.semester.Semester`."""

    def change_flavor(self):
        template = self.world.config["cluster/a"]
        template["flavor"] = next(name for name in PRICES if name != template["flavor"])
        self.site.sold_out = {template["flavor"]} if self.chance(0.25) else set()
        self.note(f"# flavor={template['flavor']}, sold out: {bool(self.site.sold_out)}")
        self.run("pause a --yes")
        self.inject_faults("cloud flavor", "cloud running", "node store")
        self.run("resume a --yes", self.draw_crash())
        self.end_faults()
        self.site.sold_out = set()
        result = self.run("resume a --yes").result
        if not result.code:
            for node in self.state.records["a"].nodes:
                actual = self.site.cloud.machines[node.instance_id].flavor
                assert node.spec.flavor == actual, f"the record has the wrong flavor: {node.name}"
                assert actual == template["flavor"] or "Not applied" in result.output, "ignored a flavor"
        self.pass_time(self.random.uniform(1, 3) * HOUR)

    def replace_frontend(self):
        """The frontend is deleted under running jobs."""
        self.grow()
        for key in {*self.site.list_running("a", "frontend")} - self.foreign:
            self.lose(key, TERMINATED)
        self.run("start a", self.draw_crash())
        if not self.run("start a").result.code:
            record = self.state.records["a"]
            ours = {key for key, item in self.state.instances.items() if item.tags.uuid == record.uuid}
            workers = {key for key in ours if self.state.instances[key].tags.kind == "compute"}
            workers -= self.site.builders  # one may still be saving its image; see `worker_images.py`
            assert workers <= {node.instance_id for node in record.nodes}, "a surviving worker is orphaned"
