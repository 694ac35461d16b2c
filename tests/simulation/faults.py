"""Remote calls that fail once or keep failing. A call has a name such as ``cloud list`` or ``node flush``."""

from dataclasses import dataclass
from fnmatch import fnmatchcase

CALLS = [
    "*",
    *("cloud *", "cloud list", "cloud create", "cloud running", "cloud stopped", "cloud terminated"),
    *("node *", "node flush", "node limits", "node ansible", "node installer", "node store", "node command"),
    *("node run *", "node run send", "node run clean", "node scheduler", "node copy"),
]


@dataclass
class Fault:
    """The calls that match `pattern` fail after `skip` successes.

    Attributes:
        persists: whether they keep failing.
        takes_effect: whether only the response is lost.
    """

    pattern: str
    skip: int = 0
    persists: bool = False
    takes_effect: bool = False

    @classmethod
    def draw(cls, random, patterns=CALLS):
        pattern = random.choice(patterns)
        skip = random.randrange({"*": 30, "cloud *": 10, "node *": 15}.get(pattern, 2))
        return cls(pattern, random.choice([0, skip]), random.random() < 0.5, random.random() < 0.25)

    def strikes(self, call):
        if not fnmatchcase(call, self.pattern):
            return False
        self.skip -= 1
        return self.skip < 0 if self.persists else self.skip == -1


class Faults:
    """The current faults.

    Attributes:
        struck: the names of the calls that have failed.
        blocked: the names of the calls that keep failing.
    """

    def __init__(self):
        self.active, self.struck, self.blocked = [], set(), set()

    def clear(self):
        self.active, self.struck, self.blocked = [], set(), set()

    def call(self, name, function, error):
        """Return the result of `function`, or raise the exception that `error` builds from a message."""
        faults = [fault for fault in self.active if fault.strikes(name)]
        if not faults:
            return function()
        self.struck.add(name)
        if any(fault.persists for fault in faults):
            self.blocked.add(name)
        elif faults[0].takes_effect:
            function()
        raise error("Connection reset by peer")
