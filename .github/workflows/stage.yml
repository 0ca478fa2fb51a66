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
      image: node:20-bookworm
      options: --privileged --init
    steps:
      - run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless maven iproute2 jq
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade tests build earlier commits.
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: '"$SCRIPT" "$STAGE"'
        env:
          SCRIPT: ${{ inputs.script }}
          STAGE: ${{ inputs.stage }}
