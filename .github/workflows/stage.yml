# SPDX-License-Identifier: Apache-2.0
# Runs one stage for ci.yml, and is as untried.
name: Stage

on:
  workflow_call:
    inputs:
      script: {type: string, required: true}
      stage: {type: string, required: true}

jobs:
  stage:
    runs-on: ubuntu-24.04
    # The stages install Debian 12's packages, and the tests create network namespaces and mounts.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends iproute2 jq
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade tests build earlier commits.
          persist-credentials: false
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - run: |
          curl -fsS https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar -xz -C /opt
          echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v2
      - run: '"$SCRIPT" "$STAGE"'
        env:
          SCRIPT: ${{ inputs.script }}
          STAGE: ${{ inputs.stage }}
