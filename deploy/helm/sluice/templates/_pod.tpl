{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* The pod of a broker. */}}
{{- define "sluice.pod" -}}
metadata:
  labels:
    {{- include "sluice.selectorLabels" . | nindent 4 }}
    {{- with .Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    {{- include "sluice.podAnnotations" . | nindent 4 }}
spec:
  serviceAccountName: {{ include "sluice.serviceAccount" . }}
  automountServiceAccountToken: {{ or (eq .Values.discovery "kubernetes-api") (not (empty (.Values.rack).nodeLabel)) }}
  terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
  {{- include "sluice.podOptions" . | nindent 2 }}
  affinity:
    {{- if .Values.affinity }}
    {{- toYaml .Values.affinity | nindent 4 }}
    {{- else }}
    {{- with (.Values.rack).nodeLabel }}
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: {{ quote . }}
                operator: Exists
    {{- end }}
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                {{- include "sluice.selectorLabels" . | nindent 16 }}
    {{- end }}
  {{- if .Values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- toYaml .Values.topologySpreadConstraints | nindent 4 }}
  {{- else if (.Values.rack).nodeLabel }}
  topologySpreadConstraints:
    # Only a preference, because a volume may tie its pod to a zone.
    - maxSkew: 1
      topologyKey: {{ .Values.rack.nodeLabel | quote }}
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "sluice.selectorLabels" . | nindent 10 }}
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
        {{- toYaml . | nindent 8 }}
        {{- end }}
      resources:
        {{- include "sluice.resources" . | nindent 8 }}
      securityContext:
        {{- include "sluice.containerSecurity" . | nindent 8 }}
      volumeMounts:
        - name: data
          mountPath: /var/lib/sluice
        - name: pod-settings
          mountPath: /etc/sluice
          readOnly: true
        - name: tmp
          mountPath: /tmp
        {{- with .Values.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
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
          {{- with (.Values.rack).nodeLabel }}
          # The file outlives the container, so a restart does not need Kubernetes' API.
          [ -s /tmp/rack ] || /opt/sluice/bin/sluice kubernetes node-label "$NODE_NAME" {{ squote . }} > /tmp/rack
          rack=$(cat /tmp/rack)
          {{- end }}
          {{- if include "sluice.secured" . }}
          {{ include "sluice.loginFiles" . }}
          {{- end }}
          exec {{ include "sluice.start" . | indent 10 | trim }}
      env:
        {{- include "sluice.env" . | nindent 8 }}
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
        {{- with include "sluice.mqtt" . | fromYaml }}
        - name: {{ .name }}
          containerPort: {{ .port }}
          protocol: TCP
        {{- end }}
        {{- if (.Values.external).type }}
        - name: external
          containerPort: 9094
          protocol: TCP
        {{- end }}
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
        {{- include "sluice.resources" . | nindent 8 }}
      securityContext:
        {{- include "sluice.containerSecurity" . | nindent 8 }}
      volumeMounts:
        {{- include "sluice.volumeMounts" . | nindent 8 }}
  volumes:
    {{- include "sluice.volumes" . | nindent 4 }}
{{- end -}}
