# ruff: noqa: INP001 - Ansible module
"""Documentation for the action plugin of the same name."""

DOCUMENTATION = """
module: elasticluster_steps
short_description: Run several of the bundled modules in one SSH round trip
description:
  - The steps run in order, until one fails. A step's arguments and condition cannot use an earlier result.
options:
  steps:
    description:
      - Tasks for C(elasticluster_script) and the bundled JSONARGS modules.
      - Their keywords are C(name), C(when), and C(changed_when), which can use the variable C(result).
      - With C(ignore_errors), a step's failure still ends the task, but appears only in C(results).
    type: list
    required: true
  sudo: {description: Shell words that run a command as root. For tasks that cannot use C(become)., type: str}
"""

RETURN = """
results: {description: Each step's result., type: list}
"""
