"""What people do in a cloud's console: start, stop and delete instances, and change their flavors."""

from tests.simulation.data import ACCIDENT
from tests.simulation.site import RUNNING, STOPPED, TERMINATED

HOUR = 3600
TURNS = ["use_console"] * 3


class Console:
    def __init__(self, semester):
        self._semester, self._site, self._random = semester, semester.site, semester.random

    def use_console(self):
        semester = self._semester
        if "a" not in semester.state.records:
            return
        uuid = semester.state.records["a"].uuid
        if semester.chance(0.3):
            semester.run("pause a --yes")
        for _ in range(self._random.randint(1, 4)):
            semester.pass_time(self._random.uniform(0, 3) * HOUR)
            keys = [key for key, item in self._site.cloud.machines.items() if item.tags.uuid == uuid]
            keys = [key for key in keys if key not in self._site.builders]
            action = self._random.choice([*[self._start, self._stop] * 3, self._change_flavor, self._delete])
            everything = action in (self._start, self._stop) and semester.chance(0.5)
            for key in keys if everything else self._random.sample(keys, min(len(keys), 1)):
                action(key)
            if semester.chance(0.3):
                semester.read_report()
        semester.resume_later()

    def _start(self, key):
        if not self._site.is_running(key):
            self._semester.note(f"# {key} is started from outside")
            self._site.set_state(key, RUNNING, {ACCIDENT})
            self._site.bill.unsettle(self._site.cloud.machines[key].tags.uuid)
            self._semester.observe()

    def _stop(self, key):
        if self._site.is_running(key):
            self._semester.lose(key, STOPPED)

    def _delete(self, key):
        self._semester.lose(key, TERMINATED)

    def _change_flavor(self, key):
        """No cloud reports past flavors, so every computer that counts them looks before and after."""
        self._look()
        semester, record = self._semester, self._semester.state.records["a"]
        is_unwatched = record.stored_on and (record.paused or not semester.find_frontend("a"))
        if is_unwatched or key not in self._site.cloud.machines:
            return
        self._stop(key)
        flavor = "small" if self._site.cloud.machines[key].flavor == "large" else "large"
        self._semester.note(f"# {key} gets the flavor {flavor} from outside")
        with self._site.acting(None):
            self._site.cloud.set_flavor(key, flavor)
        if semester.chance(0.7):
            self._start(key)
        self._look()

    def _look(self):
        if self._semester.find_frontend("a"):
            self._semester.run_round("a")
        for computer in ("laptop", "desktop") if self._semester.desktop_config else ("laptop",):
            self._semester.read_report("status a --json", computer)
