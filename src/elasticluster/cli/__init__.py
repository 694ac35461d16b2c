"""The command-line interface. Only this package prints, prompts or exits; :mod:`.app` lists the commands."""

from elasticluster.cli.command import AbstractCommand

__all__ = ["AbstractCommand"]
