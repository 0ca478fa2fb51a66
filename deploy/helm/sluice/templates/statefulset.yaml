{{- $name := include "sluice.fullname" . }}
{{- $secured := include "sluice.secured" . }}
{{- $bucketSecret := (.Values.tier).secretName }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.nodes }}
  # A cluster begins when a majority of the voters is there: pods can't wait for each other one by one.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- include "sluice.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "sluice.selectorLabels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # a change of the settings restarts the pods, one after the other
        checksum/settings: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "sluice.serviceAccount" . }}
      automountServiceAccountToken: {{ eq .Values.discovery "kubernetes-api" }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "sluice.selectorLabels" . | nindent 20 }}
        {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if (.Values.connect).plugins }}
      initContainers:
        # Downloads stay on the volume, so a restart needs no repository.
        - name: plugins
          image: {{ include "sluice.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - /bin/sh
            - -ec
            - |
              # A node that has data must start, also on a full disk.
              install() {
                /opt/sluice/bin/sluice connect install --config /etc/sluice/sluice.properties --data /var/lib/sluice/data "$@" ||
                  test -e /var/lib/sluice/data/node.properties
              }
              {{- range .Values.connect.plugins }}
              install
              {{- range regexSplit "\\s+" (trim .) -1 }} {{ replace "'" "'\\''" . | squote }}{{ end }}
              {{- end }}
          env:
            - name: SLUICE_JAVA_OPTS
              value: {{ .Values.javaOptions | quote }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources:
            {{- include "sluice.resources" . | nindent 12 }}
          securityContext:
            {{- include "sluice.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/sluice
            - name: settings
              mountPath: /etc/sluice
              readOnly: true
            - name: tmp
              mountPath: /tmp
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      {{- end }}
      containers:
        - name: sluice
          image: {{ include "sluice.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # The broker's number is the pod's ordinal.
          command:
            - /bin/sh
            - -ec
            - |
              {{- if $secured }}
              /opt/sluice/bin/sluice security login-files /run/sluice/login --admin /run/sluice/admin --ca /run/sluice/tls/ca.crt
              {{- end }}
              exec /opt/sluice/bin/sluice start --config /etc/sluice/sluice.properties --log-level {{ .Values.logLevel }} \
                --node "${POD_NAME##*-}" --data /var/lib/sluice/data \
                {{- if eq .Values.discovery "kubernetes-api" }}
                --akka "$POD_IP:2551" \
                {{- else }}
                --akka "$POD_NAME.{{ include "sluice.podDomain" . }}:2551" \
                {{- end }}
                {{- if $secured }}
                --kafka SASL_SSL://0.0.0.0:9092 --http https://0.0.0.0:8080 \
                -D "super.users=User:$(cat /run/sluice/admin/username)"{{ with get .Values.settings "super.users" }}{{ print ";" . | replace "'" "'\\''" | squote }}{{ end }} \
                -D "advertised.listeners=SASL_SSL://$POD_NAME.{{ include "sluice.podDomain" . }}:9092"
                {{- else }}
                --kafka 0.0.0.0:9092 --http 0.0.0.0:8080 \
                -D "advertised.listeners=PLAINTEXT://$POD_NAME.{{ include "sluice.podDomain" . }}:9092"
                {{- end }}
                {{- if $bucketSecret }} \
                -D 'sluice.tier.s3.access.key=${file:/run/sluice/s3/AWS_ACCESS_KEY_ID}' \
                -D 'sluice.tier.s3.secret.key=${file:/run/sluice/s3/AWS_SECRET_ACCESS_KEY}'
                {{- end }}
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
              value: {{ .Values.javaOptions | quote }}
            {{- if $secured }}
            # for commands that run in the pod
            - name: SLUICE_BOOTSTRAP
              value: "$(POD_NAME).{{ include "sluice.podDomain" . }}:9092"
            - name: SLUICE_CLIENT_CONFIG
              value: /run/sluice/login/client.properties
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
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
            {{- include "sluice.resources" . | nindent 12 }}
          securityContext:
            {{- include "sluice.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/sluice
            - name: settings
              mountPath: /etc/sluice
              readOnly: true
            # The JVM needs a writable temporary folder.
            - name: tmp
              mountPath: /tmp
            {{- if $secured }}
            - name: tls
              mountPath: /run/sluice/tls
              readOnly: true
            - name: admin
              mountPath: /run/sluice/admin
              readOnly: true
            - name: login
              mountPath: /run/sluice/login
            {{- end }}
            {{- if $bucketSecret }}
            - name: s3
              mountPath: /run/sluice/s3
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: settings
          configMap:
            name: {{ $name }}
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        {{- if $secured }}
        - name: tls
          secret:
            secretName: {{ .Values.tls.secretName | quote }}
            defaultMode: 288 # 0440
        - name: admin
          secret:
            secretName: {{ .Values.admin.secretName | quote }}
            defaultMode: 288 # 0440
        # holds the password, which must not reach the machine's disk
        - name: login
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
        {{- end }}
        {{- with $bucketSecret }}
        - name: s3
          secret:
            secretName: {{ . | quote }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "sluice.selectorLabels" . | nindent 10 }}
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with .Values.storage.class }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
