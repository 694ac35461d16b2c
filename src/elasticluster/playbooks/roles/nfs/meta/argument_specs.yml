---
argument_specs:
  main:
    short_description: Dedicated NFS server for /home and volumes
    description:
      - Exports C(/home) and the cluster's volumes from a dedicated node instead of the first system's controller.
    options: {}
