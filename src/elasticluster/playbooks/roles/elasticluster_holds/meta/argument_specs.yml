---
argument_specs:
  main:
    short_description: Holds the jobs that a pause has interrupted, and those that keep losing their workers
    description:
      - The bundled batch systems include this role on their controller, once it has started.
    options: {}
