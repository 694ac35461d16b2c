---
argument_specs:
  main:
    short_description: MATLAB Parallel Server, for images that include MATLAB
    description:
      - Sets up one job manager and any number of workers. The image must include MATLAB and Parallel Server, with the
        same path and release on all nodes. Runs after C(common).
    options:
      matlab_root:
        type: str
        default: ""
        description:
          - MATLAB installation directory.
          - By default the first that exists of C(/usr/local/MATLAB/R*), C(/usr/local/matlab), C(/opt/MATLAB/R*) and C(/opt/matlab),
            where C(R*) is the newest release.
      matlab_license:
        type: str
        default: ""
        description:
          - License server, such as C(27000@license.example.org).
          - By default the license configured in the image.
      matlab_workers:
        type: int
        description:
          - Workers per node. Each runs one task at a time and needs a license.
          - By default the CPU count reported by the provider, or 1 if unknown.
      matlab_job_manager:
        type: str
        default: elasticluster
        description: Name of the job manager.
      matlab_conf:
        type: dict
        default: {}
        description:
          - >-
            Extra C(mjs_def.sh) parameters, such as C({JOB_MANAGER_MAXIMUM_MEMORY: 2048m}). These override the role's
            defaults. Changing them restarts C(mjs) and its jobs.
      matlab_check_timeout:
        type: int
        default: 300
        description: Seconds to wait for all workers to register with the job manager.
