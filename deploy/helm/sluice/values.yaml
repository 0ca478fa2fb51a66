# SPDX-License-Identifier: Apache-2.0
# What a release can change. values.schema.json says what is allowed.

image:
  # deploy/docker/README.md says how to build it; there is no published image
  repository: sluice
  # "" is the version of the chart
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Pods, and so brokers: pod sluice-0 is broker 0.
nodes: 3
# The first so many of them keep the metadata and decide who is gone: 1, 3 or 5. Never changes in the life of a cluster.
voters: 3

# How a pod that starts finds the others.
#   static          by the DNS names of the voters' pods
#   kubernetes-api  by asking Kubernetes for the pods of this release; needs a service account that may list pods
discovery: static
clusterDomain: cluster.local

storage:
  # of each node
  size: 20Gi
  # "" is the cluster's default class
  class: ""

# Where tiered topics keep their history.
tier:
  # s3://BUCKET/PREFIX, or a folder that extraVolumeMounts shares between all pods
  store: ""
  # "" is Amazon S3
  endpoint: ""
  region: us-east-1
  # most other servers need true
  pathStyle: false
  # a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  secretName: ""
  # instead of the Secret: the role of the service account or of the machine
  credentialsChain: false

resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 3Gi
# The heap and Netty's direct buffers must fit into the limit, together with a few hundred MiB of the JVM's own; what is left is page cache.
javaOptions: "-Xms512m -Xmx1g -XX:MaxDirectMemorySize=768m"

# Settings of every broker, as docs/reference/configuration.md lists them. Where there are three nodes or more, default.replication.factor is 3 and
# min.insync.replicas 2 unless they are set here.
settings: {}

connect:
  # Each pod installs these before it starts. An entry has the arguments of "sluice connect install", such as "postgres" or "jdbc --with mysql".
  plugins: []
  # What the worker of Connect needs, with its heap of 512 MiB. It is added to the memory limit, and to the request if there are plugins.
  memory: 1Gi

# With both secrets, clients need TLS and a login, ACLs are enforced, and nodes use TLS among themselves. See docs/guides/security.md.
tls:
  # a Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it
  secretName: ""
admin:
  # a Secret with the username and password of the first super user
  secretName: ""

# error, warn, info or debug
logLevel: info

service:
  # of the service that clients bootstrap from. NodePort and LoadBalancer are not enough for Kafka clients outside the Kubernetes cluster:
  # these also need the DNS names of the pods, and routes to them.
  type: ClusterIP
  annotations: {}

# At most one pod is taken away on purpose (drained nodes) at a time.
podDisruptionBudget: true

# Only pods of this release reach the port that nodes use among themselves.
networkPolicy: true

serviceAccount:
  # false: the account named here is there already
  create: true
  name: ""
  annotations: {}

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
# null: pods of this release avoid each other's machines
affinity: null
priorityClassName: ""
terminationGracePeriodSeconds: 60

extraEnv: []
extraVolumes: []
extraVolumeMounts: []
