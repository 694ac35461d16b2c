---
argument_specs:
  main:
    short_description: Backups of the home directories and volumes
    description:
      - Runs on the node that serves C(/home), and only in clusters that set the C(backup) key.
    options: {}
