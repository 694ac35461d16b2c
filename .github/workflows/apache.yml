name: Apache releases

# Runs the Hadoop and Spark tests on Apache's release archives, which are too large to download for every push.
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  hadoop:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - name: Download the default releases and verify the checksums that the roles bundle
        shell: bash
        run: |
          download() { # role, directory on Apache's servers, file name
            local file="$RUNNER_TEMP/$3" checksum
            curl --fail --location --retry 3 --output "$file" "https://dlcdn.apache.org/$2/$3" ||
              curl --fail --location --retry 3 --output "$file" "https://archive.apache.org/dist/$2/$3"
            checksum=$(yq -r ".$1_checksums[\"${!1}\"]" "$roles/$1/vars/main.yml")
            echo "${checksum#*:}  $file" | "${checksum%%:*}sum" --check --strict
            echo "ELASTICLUSTER_TEST_${1^^}=$file" >>"$GITHUB_ENV"
          }
          roles=src/elasticluster/playbooks/roles
          hadoop=$(yq -r .hadoop_version "$roles/hadoop/defaults/main.yml")
          spark=$(yq -r .spark_version "$roles/spark/defaults/main.yml")
          download hadoop "hadoop/common/hadoop-$hadoop" "hadoop-$hadoop.tar.gz"
          download spark "spark/spark-$spark" "spark-$spark-bin-hadoop3.tgz"
      - run: >-
          sudo --preserve-env=ELASTICLUSTER_TEST_HADOOP,ELASTICLUSTER_TEST_SPARK
          env CI=true "PATH=$PATH" scripts/test --full hadoop
