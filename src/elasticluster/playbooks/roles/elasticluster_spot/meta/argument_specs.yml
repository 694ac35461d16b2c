---
argument_specs:
  main:
    short_description: Drains a worker when its Spot instance is about to be reclaimed
    description:
      - Runs before the other systems, and only in clusters that have Spot nodes or set C(elasticluster_spot_url).
    options:
      elasticluster_spot_url:
        type: str
        default: ""
        description: >-
          Another address for the metadata service, such as C(http://[fd00:ec2::254]) or that of a mock. If it is
          set, workers watch it even if they are not Spot instances. Except on Google, it must have EC2's interface.
