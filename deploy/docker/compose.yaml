# SPDX-License-Identifier: Apache-2.0
# Three nodes. From the root of a checkout: docker compose -f deploy/docker/compose.yaml up -d --wait
name: sluice

x-node: &node
  image: sluice:0.1.0
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  restart: unless-stopped
  stop_grace_period: 60s
  read_only: true
  tmpfs: ["/tmp:exec,size=64m"]
  cap_drop: ["ALL"]
  security_opt: ["no-new-privileges:true"]

x-environment: &environment
  SLUICE_JAVA_OPTS: -Xmx1g -XX:MaxDirectMemorySize=768m

# A Kafka client is told the addresses of the listener that it came through, so each node has two:
# PLAINTEXT for containers, and HOST behind the published port for programs on this machine.
services:
  sluice-1:
    <<: *node
    hostname: sluice-1
    environment: *environment
    ports: ["127.0.0.1:9092:19092", "127.0.0.1:8080:8080"]
    volumes: ["data-1:/var/lib/sluice"]
    command: >-
      start --node 1 --http 0.0.0.0:8080 --akka sluice-1:2551 --data /var/lib/sluice/data --log-level info
      --seeds sluice-1:2551,sluice-2:2551,sluice-3:2551 --voters 1,2,3
      -D listeners=PLAINTEXT://0.0.0.0:9092,HOST://0.0.0.0:19092 -D listener.security.protocol.map=HOST:PLAINTEXT
      -D advertised.listeners=PLAINTEXT://sluice-1:9092,HOST://127.0.0.1:9092

  sluice-2:
    <<: *node
    hostname: sluice-2
    environment: *environment
    ports: ["127.0.0.1:9093:19093", "127.0.0.1:8081:8081"]
    volumes: ["data-2:/var/lib/sluice"]
    command: >-
      start --node 2 --http 0.0.0.0:8081 --akka sluice-2:2551 --data /var/lib/sluice/data --log-level info
      --seeds sluice-1:2551,sluice-2:2551,sluice-3:2551 --voters 1,2,3
      -D listeners=PLAINTEXT://0.0.0.0:9093,HOST://0.0.0.0:19093 -D listener.security.protocol.map=HOST:PLAINTEXT
      -D advertised.listeners=PLAINTEXT://sluice-2:9093,HOST://127.0.0.1:9093

  sluice-3:
    <<: *node
    hostname: sluice-3
    environment: *environment
    ports: ["127.0.0.1:9094:19094", "127.0.0.1:8082:8082"]
    volumes: ["data-3:/var/lib/sluice"]
    command: >-
      start --node 3 --http 0.0.0.0:8082 --akka sluice-3:2551 --data /var/lib/sluice/data --log-level info
      --seeds sluice-1:2551,sluice-2:2551,sluice-3:2551 --voters 1,2,3
      -D listeners=PLAINTEXT://0.0.0.0:9094,HOST://0.0.0.0:19094 -D listener.security.protocol.map=HOST:PLAINTEXT
      -D advertised.listeners=PLAINTEXT://sluice-3:9094,HOST://127.0.0.1:9094

volumes:
  data-1:
  data-2:
  data-3:
