"""Real Ansible runs report which role each task runs under."""

import pytest
from tests.support.setup.local_settings import own

from elasticluster.engine.events import TaskStarted
from elasticluster.setup.runner import configure_nodes

pytestmark = pytest.mark.integration


FILES = {
    "site.yml": """
- hosts: frontend001
  gather_facts: false
  tasks:
    - include_role: {name: outer, apply: {tags: outer}}
    - include_role: {name: outer, tasks_from: check}
    - {name: Work, debug: {}}
""",
    "roles/outer/tasks/main.yml": "- include_role: {name: inner}",
    "roles/outer/tasks/check.yml": "- import_role: {name: inner}",
    "roles/inner/tasks/main.yml": "- {name: Work, debug: {}}",
}


def test_nested_task_belongs_to_the_outermost_role(job, tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    events = []
    configure_nodes(own(tmp_path / "site.yml"), job, events.append)
    tasks = [event for event in events if isinstance(event, TaskStarted) and event.task.endswith("Work")]
    assert [(task.role, task.checking) for task in tasks] == [("outer", False), ("outer", True), ("", False)]
