# SPDX-License-Identifier: Apache-2.0
# Five pods must fit on two cores, and no image is pulled.
image: {repository: localhost/sluice, pullPolicy: Never}
resources: {requests: {cpu: 100m, memory: 512Mi}}
javaOptions: -Xmx1g -XX:MaxDirectMemorySize=768m -XX:TieredStopAtLevel=1
storage: {size: 1Gi}
