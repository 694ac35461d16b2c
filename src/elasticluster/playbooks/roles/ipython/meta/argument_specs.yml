---
argument_specs:
  main:
    short_description: JupyterLab and an IPython Parallel cluster
    description:
      - Runs JupyterLab and the controller on one node, and one engine per CPU on the engine nodes. Runs after C(common),
        which shares the home directories.
    options:
      ipython_packages:
        type: list
        elements: str
        default: []
        description:
          - Python packages for notebooks and engines, such as C(numpy), C(scipy>=1.15) or an HTTP URL.
      ipython_index_url:
        type: str
        default: ""
        description:
          - URL of the Python package index.
          - By default PyPI.
      ipython_check_timeout:
        type: int
        default: 120
        description: Timeout for the engine health check, in seconds.
