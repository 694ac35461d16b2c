# ruff: noqa: INP001 - Ansible plugin
# mypy: disable-error-code="import-untyped"
"""Implementation of the ``elasticluster_steps`` module."""

from __future__ import annotations

import itertools
import json
import runpy
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from ansible.errors import AnsibleActionFail
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

_PLAYBOOKS = Path(__file__).resolve().parents[1]
_SCRIPT_PLUGIN = runpy.run_path(str(_PLAYBOOKS / "action_plugins/elasticluster_script.py"))
_SCRIPT = "elasticluster_script"
_KEYWORDS = {"name", "when", "changed_when", "ignore_errors"}
_END = "--elasticluster-step--"
# Ends a program's two streams, with its exit status, and stops at the first failure.
_FINISH = f"""status=$?; printf '\\n{_END}%s\\n' $status; echo {_END} >&2; [ $status = 0 ] || exit 0"""


class Step(NamedTuple):
    """A step that is to run, with its position in the task and its final arguments."""

    number: int
    module: str
    arguments: dict[str, Any]


class Program(NamedTuple):
    """A process on the node: a script, or the interpreter for consecutive modules."""

    steps: list[Step]
    argv: list[str]
    stdin: str


class ActionModule(_SCRIPT_PLUGIN["ActionModule"]):  # type: ignore[misc,valid-type]
    """Runs several steps in one task.

    Each further step saves a fork, an SSH session, a ``sudo`` and usually a Python interpreter.
    """

    _supports_check_mode = True

    @classmethod
    def finalize_task_arg(cls, name: str, value: Any, templar: Any, context: Any) -> Any:
        """Leave the steps as they are, because the variables of a skipped one may be undefined."""
        return value if name == "steps" else super().finalize_task_arg(name, value, templar, context)

    def run(self, tmp: None = None, task_vars: Any = None) -> Any:
        del tmp
        tasks = self._task.args["steps"]
        results: list[dict[str, Any]] = [{"changed": False, "skipped": True} for _ in tasks]
        if not (programs := [*self._build_programs([*self._select_steps(tasks)], task_vars)]):
            return {"changed": False, "skipped": True, "results": results}
        for step, result in self._run_programs(programs):
            if result.get("failed"):
                if not tasks[step.number].get("ignore_errors"):
                    return result
                results[step.number] = result
                break
            if (condition := tasks[step.number].get("changed_when")) is not None:
                templar = self._templar.copy_with_new_env(available_variables={**task_vars, "result": result})
                result["changed"] = templar.evaluate_conditional(condition)
            results[step.number] = result
        return {"changed": any(result.get("changed") for result in results), "results": results}

    def _select_steps(self, tasks: list[dict[str, Any]]) -> Iterator[Step]:
        for number, task in enumerate(tasks):
            (module,) = task.keys() - _KEYWORDS
            if module == _SCRIPT and self._task.check_mode:
                continue
            if self._templar.evaluate_conditional(task.get("when", True)):
                yield Step(number, module, self._validate(module, self._templar.template(task[module])))

    def _validate(self, module: str, arguments: dict[str, Any]) -> dict[str, Any]:
        action = (
            self if module == _SCRIPT else self._shared_loader_obj.action_loader.get(module, class_only=True)
        )
        validated = ArgumentSpecValidator(action.argument_spec).validate(arguments)
        if validated.error_messages:
            raise AnsibleActionFail(f"{module}: {validated.errors.msg}")
        return dict(validated.validated_parameters)

    def _build_programs(self, steps: list[Step], task_vars: Any) -> Iterator[Program]:
        python = self._templar.template(task_vars.get("ansible_python_interpreter", "auto"))
        interpreter = ["python3"] if python.startswith("auto") else shlex.split(python)
        mode = {"_ansible_check_mode": self._task.check_mode}
        for are_scripts, group in itertools.groupby(steps, lambda step: step.module == _SCRIPT):
            members = [*group]
            if are_scripts:
                for step in members:
                    yield Program([step], self._build_argv(step.arguments), step.arguments["stdin"])
            else:
                calls = [(_read(f"library/{step.module}.py"), step.arguments | mode) for step in members]
                yield Program(members, [*interpreter, "-I", "-c", _read("run_modules.py")], json.dumps(calls))

    def _run_programs(self, programs: list[Program]) -> Iterator[tuple[Step, dict[str, Any]]]:
        """Yield the steps' results. The last one is a failure, unless all have run."""
        # The shell reads this from its input, and printf is built in, so no process list shows a secret.
        script = "".join(
            f"printf %s {shlex.quote(program.stdin)} | {shlex.join(program.argv)}; {_FINISH}\n"
            for program in programs
        )
        shell = ["/bin/sh", "-c", f"{self._task.args.get('sudo', '')} /bin/sh -s"]
        session = self._run_argv(_SCRIPT_PLUGIN["REMOTE"]["isolate"](shell), script)
        stdout, stderr = f"{session['stdout']}\n", f"{session['stderr']}\n"
        for program in programs:
            output, has_ended, stdout = stdout.partition(f"\n{_END}")
            errors, _, stderr = stderr.partition(f"{_END}\n")
            status, _, stdout = stdout.partition("\n")
            code = int(status) if has_ended else session["rc"] or 1
            yield from self._read_results(program, {"rc": code, "stdout": output, "stderr": errors})

    def _read_results(self, program: Program, raw: dict[str, Any]) -> Iterator[tuple[Step, dict[str, Any]]]:
        first = program.steps[0]
        if first.module == _SCRIPT:
            yield first, self._build_result(raw, is_json=first.arguments["json"])
            return
        lines = [line for line in raw["stdout"].splitlines() if line.startswith("{")]
        crash = {"failed": True, "msg": "the module ended without a result", "module_stderr": raw["stderr"]}
        for step, line in itertools.zip_longest(program.steps, lines):
            yield step, json.loads(line) if line else crash


def _read(name: str) -> str:
    return (_PLAYBOOKS / name).read_text(encoding="utf-8")
