apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.fullname" . }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
data:
  # What all nodes have in common; the rest is in the StatefulSet's command.
  sluice.properties: |
    sluice.cluster.voters={{ include "sluice.voters" . }}
    {{- if eq .Values.discovery "static" }}
    sluice.cluster.seeds={{ include "sluice.seeds" . }}
    {{- else }}
    sluice.cluster.discovery={{ .Values.discovery }}
    sluice.cluster.discovery.selector=app.kubernetes.io/name={{ .Chart.Name }},app.kubernetes.io/instance={{ .Release.Name }}
    {{- end }}
    {{- $settings := .Values.settings }}
    {{- if ge (int .Values.nodes) 3 }}
    {{- $settings = merge (deepCopy $settings) (dict "default.replication.factor" 3 "min.insync.replicas" 2) }}
    {{- end }}
    {{- if include "sluice.secured" . }}
    {{- $settings = mergeOverwrite (include "sluice.securitySettings" . | fromYaml) $settings }}
    {{- end }}
    {{- if (.Values.tier).store }}
    {{- $settings = mergeOverwrite (include "sluice.tierSettings" .Values.tier | fromYaml) $settings }}
    {{- end }}
    {{- range $key, $value := $settings }}
    {{ $key }}={{ if kindIs "float64" $value }}{{ if eq $value (floor $value) }}{{ int64 $value }}{{ else }}{{ $value }}{{ end }}{{ else }}{{ $value }}{{ end }}
    {{- end }}
