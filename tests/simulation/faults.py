"""Remote calls that fail or get a malformed reply. A call has a name such as ``node flush``."""

from dataclasses import dataclass
from fnmatch import fnmatchcase

CALLS = [
    "*",
    *("cloud *", "cloud list", "cloud create", "cloud running", "cloud stopped", "cloud terminated"),
    *("node *", "node flush", "node limits", "node ansible", "node installer", "node store", "node command"),
    *("node run *", "node run send", "node run clean", "node scheduler", "node copy"),
]
MALFORMED = ["{", "[]", "{}", "null", '{"jobs": {}, "paths": "", "closed": 1, "others": null}']
_REPLYING = ("node flush", "node limits", "node command", "node run", "node installer", "node store")


@dataclass
class Fault:
    """The calls that match `pattern` fail after `skip` successes.

    Attributes:
        persists: whether they keep failing.
        takes_effect: whether only the response is lost.
        reply: what a node sends instead of its reply, if anything. Other calls just fail.
    """

    pattern: str
    skip: int = 0
    persists: bool = False
    takes_effect: bool = False
    reply: str = ""

    @classmethod
    def draw(cls, random, patterns=CALLS):
        pattern = random.choice(patterns)
        skip = random.randrange({"*": 30, "cloud *": 10, "node *": 15}.get(pattern, 2))
        skip, persists, kind = random.choice([0, skip]), random.random() < 0.5, random.random()
        reply = MALFORMED[int(kind * 1000) % len(MALFORMED)] if kind > 0.7 else ""
        return cls(pattern, skip, persists, kind < 0.25, reply)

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
        if faults[0].reply and name.startswith(_REPLYING):
            if isinstance(result := function(), str | bytes):
                return faults[0].reply if isinstance(result, str) else faults[0].reply.encode()
        elif faults[0].takes_effect and not any(fault.persists for fault in faults):
            function()
        raise error("Connection reset by peer")
