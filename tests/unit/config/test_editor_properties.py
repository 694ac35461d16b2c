"""Random edits of random files change the requested values, and nothing else."""

import codecs
import os
import re
import tempfile
from collections import Counter
from pathlib import Path

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from elasticluster.config.assignments import Assignment
from elasticluster.config.configuration import Configuration
from elasticluster.config.edit.editor import TemplateEditor
from elasticluster.exceptions import UsageError

VERSION_1 = """\
# Written for version 1.x.
[DEFAULT]
login: lab
site = campus

[cloud/campus]
provider = docker

[login/lab]
image_user = scientist ; the image's own
image_userdata = #!/bin/sh
\techo 100%% of $HOME

\t# not part of the script
\ttrue

[setup/ansible-slurm]
provider=ansible
frontend_groups=slurm_master
compute_groups="slurm_clients"
ssh_pipelining = yes
global_var_common_packages = %(site)s-tools,
    git

[cluster/a]
cloud=%(site)s
setup_provider=ansible-slurm
image=debian-12
flavor=1cpu-1ram
frontend=1
compute=4
compute_min_nodes=1
frontend_class=frontend

[cluster/a/compute]
flavor: 2cpu-2ram

[cluster/b]
cloud=campus
setup_provider=ansible-slurm
image_id=debian-12
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=2"""

ENCODINGS = [(b"", "utf-8"), (codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le")]
ENCODINGS += [(codecs.BOM_UTF16_BE, "utf-16-be")]
WORDS = st.sampled_from(["x", "grüezi", "100%", "%%", "%(site)s", "a=b: c", "$5", "[x]"])
FLAVORS = st.sampled_from(["3cpu-3ram", "4cpu-4ram"])
SCRIPTS = st.lists(WORDS, min_size=1, max_size=3).map("\n".join)
VALUES = {
    "flavor": FLAVORS,
    "compute.flavor": FLAVORS,
    "frontend.image_id": WORDS,
    "image_id": WORDS,
    "image_user": WORDS,
    "image_user_sudo": WORDS,
    "image_userdata": SCRIPTS,
    "compute_nodes": st.sampled_from(["5", "6"]),
    "compute_groups": st.sampled_from(["slurm_worker", "slurm_worker,\nconda"]),
    "ansible_ssh_pipelining": st.sampled_from(["yes", "no"]),
    "global_var_note": SCRIPTS,
    "compute_var_note": WORDS,
    "global_var_db_password": WORDS.map("pw{}".format),  # other values that contain it would be masked
}
LISTS = {"compute_groups": ["r", "conda"], "global_var_common_packages": ["git", "conda"]}
EDITS = st.one_of(
    *(st.builds(Assignment, st.just(name), values) for name, values in VALUES.items()),
    *(
        st.builds(Assignment, st.just(name), st.sampled_from(items), st.sampled_from(["+=", "-="]))
        for name, items in LISTS.items()
    ),
    st.sampled_from(["compute.flavor", "image_userdata", "global_var_common_packages", "global_var_note"]),
)


@st.composite
def generate_texts(draw):
    """Return one to three files, over which the entries of the templates `a`, `b` and `c` are scattered."""
    sections = {
        "DEFAULT": {"site": "campus", "flavor": "1cpu-1ram", "cloud": "one", "image_user": "me"},
        "cloud/one": {"provider": "docker"},
    }
    for name in ("one", "a"):
        sections[f"login/{name}"] = {"image_userdata": "\n#!/bin/sh\n\necho $HOME", "image_sudo": "yes"}
        sections[f"setup/{name}"] = {
            "frontend_groups": "slurm_master",
            "compute_groups": "slurm_worker",
            "global_var_common_packages": draw(
                st.sampled_from(["git", "\nvim\ngit", "[git,\nvim]", "%(site)s"])
            ),
            "global_var_note": "%(site)s 5%%",
        }
    for name in "abc":
        references = {key: draw(st.sampled_from(["one", "a"])) for key in ("login", "setup")}
        sections[f"cluster/{name}"] = {
            **references,
            "image_id": "i",
            "frontend_nodes": "1",
            "compute_nodes": "2",
        }
    sections["cluster/b/compute"] = {"flavor": "2cpu-2ram"}
    random, texts = draw(st.randoms(use_true_random=True)), [""] * draw(st.integers(1, 3))
    for name, entries in random.sample([*sections.items()], len(sections)):
        for index in random.sample(range(len(texts)), random.randint(1, len(texts))):
            texts[index] += f"[{name}]{random.choice(['', '  # header'])}\n"
            indent = random.choice(["", "", "  "])
            for key in random.sample([*entries], random.randint(0, len(entries))):  # overridden below
                texts[index] += f"{indent}{key}={entries[key]}".replace("\n", "\n      ") + "\n"
        texts[index] += f"[{name}]\n"
        for key, value in entries.items():
            gap = random.choice(["\n\t\t\t", "\n; within\n      "])
            line = f"{indent}{key}{random.choice(['=', ' = ', ': '])}{value}".replace("\n", gap)
            texts[index] += line + random.choice(["\n", " \n\n", f"\n# after {key}\n"])
    return texts


def write_files(directory, texts, encodings, newline, mode):
    (directory / "config.d").mkdir()
    paths = [directory / "config", directory / "config.d/a.conf", directory / "config.d/z.conf"]
    for path, text, (mark, encoding) in zip(paths, texts, encodings, strict=False):
        path.write_bytes(mark + text.rstrip("\n").replace("\n", newline).encode(encoding))
        path.chmod(mode)
    return dict(zip(paths[: len(texts)], encodings, strict=False))


def read_values(configuration, template):
    """Return the effective settings from `config show`, without the sections' names."""
    return {
        (part.name.split("/")[0], *part.name.split("/")[2:], setting.key): setting.value
        for part in configuration.explain(template)
        for setting in part.settings
        if setting.key not in ("cloud", "login", "setup")
    }


def get_variable_name(key):
    return key.rpartition(".")[2].rpartition("_var_")[2]


def check_value(configuration, template, edit):
    """Check the last edit in the template that a cluster would get."""
    resolved, name = configuration.template(template), get_variable_name(edit.name)
    kind = "frontend" if edit.name.startswith("frontend") else "compute"
    spec, setup = resolved.kinds[kind].spec, resolved.setup.args
    values = {
        **setup,
        **setup["environment_vars"][kind],
        "compute_groups": ",\n".join(setup["groups"]["compute"]),
    }
    values |= {key: getattr(spec, key) for key in ("flavor", "image_id", "image_user", "image_userdata")}
    values |= {"compute_nodes": str(resolved.kinds["compute"].count), "image_user_sudo": setup["sudo_user"]}
    if edit.operator != "=":
        assert (edit.value in re.findall(r"[\w-]+", values[name])) == (edit.operator == "+=")
    elif edit.name not in ("flavor", "global_var_note", "image_id"):  # a kind may have its own
        assert values[name] == edit.value


def check_lines(old, new, names):
    """Only the lines of the edited keys, and of the references to copied sections, may be gone."""
    aliases = {"image_id": "image", "compute_nodes": "compute", "ansible_ssh_pipelining": "ssh_pipelining"}
    keys = {"setup", "setup_provider", "login", "[cluster/a/compute]", "[cluster/b/compute]"}
    keys |= {name.rpartition(".")[2] for name in names} | {aliases.get(name) for name in names}
    kept, key, indent = [], None, 0
    for line in old.splitlines(keepends=True):
        text, depth = line.strip(), len(line) - len(line.lstrip())
        is_comment = text[:1] in ("#", ";") and not text.startswith("#!")
        if text and not is_comment and (key is None or key.startswith("[") or depth <= indent):
            key, indent = re.split("[=:]", text)[0].strip(), depth
        if is_comment or (text and key not in keys):
            kept.append(line)
    remaining = iter(new.splitlines(keepends=True))
    assert all(any(other.startswith(line) for other in remaining) for line in kept)


@pytest.mark.parametrize("count", [1, pytest.param(200, marks=pytest.mark.full)])
def test_edits_change_only_their_own_values_and_lines(count, monkeypatch):
    monkeypatch.setattr(os, "fsync", lambda _: None)
    outcomes = Counter()

    @settings(max_examples=count)
    @given(
        texts=generate_texts() | st.just([VERSION_1]),
        encodings=st.lists(st.sampled_from(ENCODINGS), min_size=3, max_size=3),
        newline=st.sampled_from(["\n", "\r\n", "\r"]),
        mode=st.sampled_from([0o600, 0o644]),
        template=st.sampled_from("ab"),
        edits=st.lists(EDITS, min_size=1, max_size=4),
    )
    @example(
        texts=[VERSION_1],
        encodings=ENCODINGS[2:],
        newline="\r\n",
        mode=0o644,
        template="a",
        edits=[Assignment(name, "5") for name in [*VALUES][2:8]],
    )
    def check(**case):
        with tempfile.TemporaryDirectory() as directory:
            files = write_files(
                Path(directory), case["texts"], case["encodings"], case["newline"], case["mode"]
            )
            for edit in case["edits"]:
                outcomes[check_edit(files, case["template"], edit, case["newline"])] += 1
            assert {path.stat().st_mode & 0o777 for path in files} == {case["mode"]}

    check()
    assert outcomes[True] > 3 * outcomes[False]


def check_edit(files, template, edit, newline):
    """Make one edit, and return whether it was accepted."""
    main, name = next(iter(files)), getattr(edit, "name", edit)
    before, contents = Configuration.read(main), {path: path.read_bytes() for path in files}
    editor = TemplateEditor(before.document, template)
    try:
        editor.unset(edit) if isinstance(edit, str) else editor.assign([edit])
    except UsageError:
        assert getattr(edit, "operator", "-=") == "-="  # there was nothing to remove
        return False
    editor.save()
    after = Configuration.read(main)
    for other in {*before.template_names()} - {template}:
        assert after.template(other) == before.template(other)
    old, new = read_values(before, template), read_values(after, template)
    changed = {get_variable_name(key[-1]) for key in {**old, **new} if old.get(key) != new.get(key)}
    assert changed <= {get_variable_name(name)}
    if isinstance(edit, Assignment):
        check_value(after, template, edit)
    for path, (mark, encoding) in files.items():
        assert path.read_bytes().startswith(mark)
        texts = [
            content.removeprefix(mark).decode(encoding) for content in (contents[path], path.read_bytes())
        ]
        check_lines(*texts, [name])
        assert {*re.findall(r"\r\n?|\n", texts[1])} <= {newline} or newline not in texts[0]
    return True
