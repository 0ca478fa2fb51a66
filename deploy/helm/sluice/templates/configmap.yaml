apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.fullname" . }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
data:
  # The check of the next upgrade or rollback compares with these.
  {{- include "sluice.record" . | nindent 2 }}
