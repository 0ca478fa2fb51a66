{{- $name := include "sluice.fullname" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
  annotations:
    # Tells the next upgrade whether it restarts the pods.
    checksum/pod: {{ include "sluice.pod" . | fromYaml | toJson | sha256sum | quote }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.nodes }}
  # A cluster begins when a majority of the voters is there: pods can't wait for each other one by one.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    {{- with int .Values.updateFromPod }}
    rollingUpdate:
      partition: {{ . }}
    {{- end }}
  selector:
    matchLabels:
      {{- include "sluice.selectorLabels" . | nindent 6 }}
  template:
    {{- include "sluice.pod" . | nindent 4 }}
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
