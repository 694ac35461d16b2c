"""Generate directory trees and ways to spell their paths, and expand those with Bash."""

import os
import re
import shlex
import subprocess
from pathlib import Path

PLAIN_NAMES = ["a", "b", "ab", "a1", "a2", "B1", "x.csv", "y.csv", "z.txt", "r01", "r02", ".hid", ".h.csv"]
ODD_NAMES = ["a b", "-n", "é.csv", os.fsdecode(b"\xff.csv"), "a*", "a[1]", "q?", "{a,b}", "$V", "~t", "l\nf"]
PATTERNS = [
    *("*", "*", "**", "**", "*.csv", "*.csv", "a?", "??", "*1", ".*", ".h*", "*.*", "a**", r"a\ *"),
    *("[ab]", "[a-b]*", "[!a]*", "[^a]*", "?[0-9]", "*[[:digit:]]", "[[:upper:]]*", "[.]*", "*[]]", "*[*]"),
    *("{a,b}*", "*.{csv,txt}", "a{1,2}", "a{,b}", "r{01..02}", "{a..b}", "{x,{y,z}}.*", r"*\?", r"\$*"),
]


def generate_tree(random, root, depth=3):
    """Create files, directories and links between siblings. No two files have the same contents."""
    root.mkdir()
    siblings = []
    for name in [*random.sample(PLAIN_NAMES, 2 + 2 * depth), *random.sample(ODD_NAMES, depth)]:
        path, kind = root / name, random.random()
        if kind < 0.3 and depth > 1:
            generate_tree(random, path, depth - 1)
        elif kind > 0.88 and siblings:
            path.symlink_to(random.choice(siblings))
            continue
        else:
            path.write_bytes(random.randbytes(8))
            path.chmod(random.choice([0o644, 0o755]))
            os.utime(path, (10**9, 10**9))  # as if unpacked from an archive
        siblings.append(name)


def spell_home(random, user):
    """Return a prefix that leads to the current directory, which is also the home directory."""
    from_account = os.path.relpath(Path.cwd(), Path(f"~{user}").expanduser().resolve())
    return random.choice(
        ["", "", "./", "~/", "$HOME/", "${HOME}/", f"{Path.cwd()}/", f"~{user}/{from_account}/"]
    )


def spell_source(random, root):
    """Return a source in `root` as a user passes it to a copy, and the same word for Bash."""
    path, typed, word = Path(root), root, root
    for _ in range(random.choice([0, 0, 1, 1, 2])):
        if path.is_dir() and (names := sorted(os.listdir(path))):  # noqa: PTH208
            name = random.choice(names)
            escaped = re.sub(r"([^\w.])", r"\\\1", name) if random.random() < 0.3 else name
            slash = random.choice(["/", "/", "/", "//", "/./"])
            path, typed, word = path / name, typed + slash + escaped, word + slash + shlex.quote(name)
    if not path.is_dir():
        return typed, word
    patterns = random.choices(PATTERNS, k=random.choice([0, 1, 1, 1, 2, 2, 3]))
    ending = "".join(f"/{pattern}" for pattern in patterns) + random.choice(["", "", "", "", "/", "/."])
    if not patterns and path != Path(root) and random.random() < 0.3:
        ending = "/.."
    return typed + ending, word + ending


def expand_in_bash(words):
    """Return the paths that each word expands to."""
    script = "".join(f"printf '%s\\0' {word} ''\n" for word in words)
    done = subprocess.run(
        ["bash", "-O", "globstar", "-c", script],
        env={**os.environ, "LC_ALL": "C.UTF-8"},
        capture_output=True,
        check=True,
    )
    return [paths.split("\0") for paths in os.fsdecode(done.stdout).split("\0\0")[:-1]]
