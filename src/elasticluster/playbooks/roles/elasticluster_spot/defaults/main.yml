---
elasticluster_spot_url: ""
