---
variables: [conda_command, conda_environment_file, conda_micromamba, conda_mirror]
package_lists: [conda_packages]
default_packages: {conda_packages: [python, pip]}
files: [files/link_commands.py, tasks/command.yml, templates/conda.sh.j2]
cache: true
