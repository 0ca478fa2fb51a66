# SPDX-License-Identifier: Apache-2.0
# Three nodes. Create the Secrets as README.md says, and then run kubectl apply -n sluice -f static-seeds.yaml
# This is the chart in deploy/helm/sluice, rendered for the namespace sluice. ManifestsTest writes it with -Dsluice.docs.write=true.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: sluice
      app.kubernetes.io/instance: sluice
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: kafka
          protocol: TCP
        - port: http
          protocol: TCP
    - ports:
        - port: akka
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: sluice
              app.kubernetes.io/instance: sluice
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: sluice
      app.kubernetes.io/instance: sluice
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
data:
  # The check of the next upgrade or rollback compares with these.
  NODES: "3"
  VOTERS: "3"
  NETWORK: "tls=true discovery=static clusterDomain=cluster.local baseline=15"
  SECRETS: "sluice-tls,sluice-admin"
---
# The DNS names of the pods. A node needs the others before it is ready, so names are there as soon as pods are.
apiVersion: v1
kind: Service
metadata:
  name: sluice-nodes
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
  ports:
    - name: kafka
      port: 9092
      targetPort: kafka
      protocol: TCP
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
    - name: akka
      port: 2551
      targetPort: akka
      protocol: TCP
---
# Where clients bootstrap: any node that is ready. It tells them the DNS names of all.
apiVersion: v1
kind: Service
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
  ports:
    - name: kafka
      port: 9092
      targetPort: kafka
      protocol: TCP
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sluice
  labels:
    app.kubernetes.io/name: sluice
    app.kubernetes.io/instance: sluice
    app.kubernetes.io/version: "0.1.0"
  annotations:
    # Tells the next upgrade whether it restarts the pods.
    checksum/pod: "121e7673178c7c051d787722651d677d887e723c1bc5b32f914035489acca0a2"
spec:
  serviceName: sluice-nodes
  replicas: 3
  # A cluster begins when a majority of the voters is there: pods can't wait for each other one by one.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: sluice
      app.kubernetes.io/instance: sluice
  template:
    metadata:
      labels:
        app.kubernetes.io/name: sluice
        app.kubernetes.io/instance: sluice
      annotations:
        # Each revision of a pod has its own settings, so a wrong one can't reach the pods that still run.
        sluice.io/settings: |
          sluice.cluster.voters=0,1,2
          sluice.cluster.seeds=sluice-0.sluice-nodes.sluice.svc.cluster.local:2551,sluice-1.sluice-nodes.sluice.svc.cluster.local:2551,sluice-2.sluice-nodes.sluice.svc.cluster.local:2551
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          inter.broker.listener.name=SASL_SSL
          sasl.enabled.mechanisms=SCRAM-SHA-512,SCRAM-SHA-256,PLAIN
          sluice.cluster.tls=true
          sluice.security.bootstrap.file=/run/sluice/login/first-users
          ssl.keystore.location=/run/sluice/tls/tls.key,/run/sluice/tls/tls.crt
          ssl.keystore.type=PEM
          ssl.truststore.location=/run/sluice/tls/ca.crt
          ssl.truststore.type=PEM
    spec:
      serviceAccountName: sluice
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: sluice
                    app.kubernetes.io/instance: sluice
      containers:
        - name: sluice
          image: "sluice:0.1.0"
          imagePullPolicy: IfNotPresent
          # The broker's number is the pod's ordinal.
          command:
            - /bin/sh
            - -ec
            - |
              /opt/sluice/bin/sluice security login-files /run/sluice/login --admin /run/sluice/admin --ca /run/sluice/tls/ca.crt
              exec /opt/sluice/bin/sluice start --config /etc/sluice/sluice.properties --log-level info \
                --node "${POD_NAME##*-}" --data /var/lib/sluice/data \
                --akka "$POD_NAME.sluice-nodes.sluice.svc.cluster.local:2551" \
                --kafka SASL_SSL://0.0.0.0:9092 --http https://0.0.0.0:8080 \
                -D "super.users=User:$(cat /run/sluice/admin/username)" \
                -D "advertised.listeners=SASL_SSL://$POD_NAME.sluice-nodes.sluice.svc.cluster.local:9092"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: SLUICE_JAVA_OPTS
              value: "-Xms512m -Xmx1g -XX:MaxDirectMemorySize=768m"
            # for commands that run in the pod
            - name: SLUICE_BOOTSTRAP
              value: "$(POD_NAME).sluice-nodes.sluice.svc.cluster.local:9092"
            - name: SLUICE_CLIENT_CONFIG
              value: /run/sluice/login/client.properties
          ports:
            - name: kafka
              containerPort: 9092
              protocol: TCP
            - name: http
              containerPort: 8080
              protocol: TCP
            - name: akka
              containerPort: 2551
              protocol: TCP
          # Ready: in the cluster, its partitions served, metadata and replicas caught up. Rolling updates wait for it.
          readinessProbe:
            exec:
              command: ["/opt/sluice/bin/sluice-health", "--data", "/var/lib/sluice/data"]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          # Live: the process does its work, whatever the state of the cluster; a restart would not mend that.
          livenessProbe:
            exec:
              command: ["/opt/sluice/bin/sluice-health", "--live", "--data", "/var/lib/sluice/data"]
            initialDelaySeconds: 30
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            limits:
              memory: 5120Mi
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: data
              mountPath: /var/lib/sluice
            - name: pod-settings
              mountPath: /etc/sluice
              readOnly: true
            # The JVM needs a writable temporary folder.
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /run/sluice/tls
              readOnly: true
            - name: admin
              mountPath: /run/sluice/admin
              readOnly: true
            - name: login
              mountPath: /run/sluice/login
      volumes:
        - name: pod-settings
          downwardAPI:
            items:
              - path: sluice.properties
                fieldRef:
                  fieldPath: metadata.annotations['sluice.io/settings']
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: "sluice-tls"
            defaultMode: 288 # 0440
        - name: admin
          secret:
            secretName: "sluice-admin"
            defaultMode: 288 # 0440
        # holds the password, which must not reach the machine's disk
        - name: login
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: sluice
          app.kubernetes.io/instance: sluice
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 20Gi
