# SPDX-License-Identifier: Apache-2.0
# Untried: actionlint checks this file, but it has never run on GitHub.
# The slow disk of the stages slow, clusters and faults needs cgroup v1, and so does the stage deployment. They fail on a runner without it.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  run:
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, tests, slow, clients, connect, browser, outside, checkstyle, error-prone]
    uses: ./.github/workflows/stage.yml
    with:
      script: .ci/run
      stage: ${{ matrix.stage }}

  soak:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        stage: [style, properties, simulations, sql, console, protocols, kills, readers, starved,
                replicas, clusters, connectors, copies, ecosystem, processors, faults, clone, deployment]
    uses: ./.github/workflows/stage.yml
    with:
      script: .ci/soak
      stage: ${{ matrix.stage }}
