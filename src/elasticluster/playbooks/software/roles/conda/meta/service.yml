---
class: software
groups:
  conda:
    formerly: [anaconda]
answers: conda
notes:
  anaconda: group 'anaconda' installs Python from conda-forge, not the Anaconda distribution; list your packages in conda_packages
releases: {debian: 12, ubuntu: '22.04', rhel: 9}
formats:
  conda_mirror: url
  conda_packages: requirements
