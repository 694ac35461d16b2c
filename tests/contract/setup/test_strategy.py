"""The bundled strategy gives the results of ``linear`` with fewer forks.

To test another release of Ansible, set ``TEST_ANSIBLE_PLAYBOOK`` to its ``ansible-playbook`` command, and
run this file and ``test_task_count.py``.
"""

import json
import os
import shlex
import shutil
import subprocess

import pytest

from elasticluster.setup.installed import ansible_playbook
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = pytest.mark.integration


BUNDLED = r"""
- hosts: all
  gather_facts: false
  vars:
    pid: "{{ lookup('pipe', 'echo $PPID') }}"
  tasks:
    - ansible.builtin.set_fact: {own: "{{ inventory_hostname }}", first: "{{ pid }}"}
    - ansible.builtin.set_fact: {shared: "{{ own }}", last: "{{ pid }}"}
      run_once: true
    - ansible.builtin.debug: {msg: "{{ lookup('ansible.builtin.template', 'text.j2') }}"}
      when: own != "b"
      register: rendered
    - ansible.builtin.debug: {msg: '{{ own ~ "\t" }}'}
      register: inline
    - ansible.builtin.debug: {msg: "{{ item }}"}
      loop: [a, b]
      when: item | default("") == own
      register: looped
    - ansible.builtin.include_tasks: "{{ item }}.yml"
      loop: [included]
      when: own != "a"
    - ansible.builtin.ping:
      vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
      changed_when: false
      when: own < "c"
    - ansible.builtin.debug:
      when: own == "d" and undefined_condition
    - ansible.builtin.set_fact: {value: "{{ undefined_value if own == 'e' else 1 }}"}
    - ansible.builtin.set_fact: {value: "{{ 1 + }}"}
      ignore_errors: true
"""
CUSTOM = """
- import_playbook: bundled/site.yml
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.set_fact: {custom: "{{ lookup('pipe', 'echo $PPID') }}"}
    - ansible.builtin.set_stats:
        data:
          values: "{{ {own: [shared, rendered, inline, looped, included | default('')]} }}"
          forked: "{{ {own: [first != last, custom != last]} }}"
"""


@pytest.fixture(scope="module")
def runs(tmp_path_factory):
    """Return the recap and the reported statistics of each strategy."""
    directory = tmp_path_factory.mktemp("strategy")
    plugins = shutil.copytree(PLAYBOOKS / "strategy_plugins", directory / "bundled/strategy_plugins")
    (directory / "bundled/site.yml").write_text(BUNDLED)
    (directory / "bundled/text.j2").write_text(r'{{ own ~ "\t" }}')  # files have other escaping rules
    (directory / "bundled/included.yml").write_text('- ansible.builtin.set_fact: {included: "{{ own }}"}')
    (directory / "custom.yml").write_text(CUSTOM)
    command = shlex.split(os.environ.get("TEST_ANSIBLE_PLAYBOOK", "")) or ansible_playbook()
    environment = {
        **os.environ,
        "ANSIBLE_STRATEGY_PLUGINS": str(plugins),
        "ANSIBLE_LOCAL_TEMP": str(directory),
        "ANSIBLE_SHOW_CUSTOM_STATS": "1",
        "ANSIBLE_NOCOLOR": "1",
        "LC_ALL": "C.UTF-8",
    }

    def run(strategy):
        result = subprocess.run(
            [*command, "--inventory=a,b,c,d,e", "--connection=local", "--forks=2", "custom.yml"],
            cwd=directory,
            env={**environment, "ANSIBLE_STRATEGY": strategy},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        recap, _, stats = result.stdout.partition("PLAY RECAP")[2].partition("RUN:")
        assert stats, result.stdout + result.stderr
        return {"recap": recap, **json.loads(stats)}

    return run("linear"), run("elasticluster_linear")


def test_bundled_strategy_gives_the_same_results_as_ansibles_linear_strategy(runs):
    linear, bundled = runs
    assert sorted(bundled["values"]) == ["a", "b", "c"]
    assert bundled["values"] == linear["values"]
    assert bundled["recap"] == linear["recap"]


def test_only_bundled_tasks_run_in_the_main_process(runs):
    linear, bundled = runs
    assert linear["forked"]["c"] == [True, True]
    assert bundled["forked"]["c"] == [False, True]
