{{- $live := include "sluice.live" . | fromJson }}
{{- $status := $live.set.status | default dict }}
{{- $replaced := and (dig "metadata" "annotations" "checksum/pod" "" $live.set) (eq $status.currentRevision $status.updateRevision) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.fullname" . }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
data:
  # The check of the next upgrade or rollback compares with these.
  {{- include "sluice.record" . | nindent 2 }}
  {{- if and $live.shared (not $replaced) }}
  # Pods of an earlier chart read this until they are replaced.
  sluice.properties: {{ $live.shared | quote }}
  {{- end }}
