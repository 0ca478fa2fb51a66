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
# The first so many of them keep the metadata and decide who is gone: 1, 3 or 5.
# To change either number, see docs/guides/kubernetes.md.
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

# Settings of every broker, as docs/reference/configuration.md lists them.
settings: {}

connect:
  # Each pod installs these before it starts. An entry has the arguments of "sluice connect install", such as "postgres" or "jdbc --with mysql".
  plugins: []
  # What the worker of Connect needs, with its heap of 512 MiB. It is added to the memory limit, and to the request if there are plugins.
  memory: 1Gi

sql:
  # What the SQL process needs, with its heap of 512 MiB. It is added to the memory limit.
  memory: 1Gi
  # Set this if you run queries: it adds the memory to the request too.
  reserve: false

mqtt:
  # Serves MQTT, also over WebSocket, at port 1883 of the service. A secured release has port 8883 with TLS instead.
  enabled: false

# Clients need TLS and a login, ACLs are enforced, and nodes use TLS among themselves. See docs/guides/security.md.
security:
  # true turns all of that off, so anybody who reaches the pods can do everything. Only false secures a release that was open.
  open: null
tls:
  # A Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it. With "", the chart generates one.
  secretName: ""
  # further names and addresses for the generated certificate, such as that of a load balancer
  names: []
admin:
  # A Secret with the username and password of the first super user. With "", the chart generates one.
  secretName: ""

# error, warn, info or debug
logLevel: info

service:
  # of the service that clients bootstrap from. Kafka clients outside the Kubernetes cluster need "external" instead.
  type: ClusterIP
  annotations: {}

# A second listener and a Service for each pod, for Kafka clients outside the Kubernetes cluster.
external:
  # "", NodePort or LoadBalancer
  type: ""
  # The name that clients are told. {node} stands for the number of the pod. With NodePort, "" is the IPv4 address of the pod's machine, which a generated certificate can't have.
  host: ""
  # With NodePort, pod N has this port plus N. A load balancer has port 9094.
  firstNodePort: 30094
  # of each Service; {node} works here too
  annotations: {}

rack:
  # The label of the pod's machine that becomes broker.rack, such as topology.kubernetes.io/zone. Adds a ClusterRole that may get nodes.
  nodeLabel: ""

# At most one pod is taken away on purpose (drained nodes) at a time.
podDisruptionBudget: true

# Only pods of this release reach the port that nodes use among themselves.
networkPolicy: true

serviceAccount:
  # false: the account named here is there already
  create: true
  name: ""
  annotations: {}

# These override single fields of the chart's contexts: user and group 10001, no privileges, a read-only root file system.
podSecurityContext: {}
containerSecurityContext: {}
# true names no user and no group, as OpenShift requires.
platformAssignsUser: false

# Pods with a lower number keep their earlier revision: the "partition" of the StatefulSet.
updateFromPod: 0
# How long the pod that checks an upgrade may take, with the download of the image.
checkTimeoutSeconds: 240
# The upgrade to this revision is not compared with the running release. Later ones are.
uncheckedRevision: 0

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
