name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  default:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13"]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: sudo env CI=true "PATH=$PATH" scripts/test

  non-root:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: sudo systemctl stop docker.socket docker.service
      - run: sudo apt-get update && sudo apt-get install -y fish openssh-server python3-venv zsh
      - run: scripts/test --without=docker,root

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - run: brew install actionlint bash fish
      - run: scripts/test --without=docker,linux,root

  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        group:
          - ansible
          - docker
          - docs
          - ec2
          - ganglia
          - glusterfs
          - google
          - gridengine
          - hadoop
          - htcondor
          - jupyter
          - lifecycle
          - matlab
          - openstack
          - packaging
          - slurm
          - vm
          - volumes
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: sudo env CI=true "PATH=$PATH" scripts/test --integration ${{ matrix.group }}
