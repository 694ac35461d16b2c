"""The workflows behind both the commands and the Python API.

A workflow's ``plan()`` changes nothing, and ``apply(plan)`` carries the plan out. A command prints and asks
for confirmation between the two. ``run()`` calls both for the API, taking consent as an argument.
"""
