{{- /*
The Secrets that the values do not name. Each is created once and never changed, and stays when the release is removed, as the
volumes do. They are hooks, because the pod that checks an upgrade needs them before the rest of the release exists.
*/}}
{{- define "sluice.generatedSecret" }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ index . 1 }}
  labels:
    {{- include "sluice.labels" (first .) | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    # The default policy would replace it whenever a tool renders the chart without a look at the cluster.
    helm.sh/hook-delete-policy: hook-failed
immutable: true
data:
  {{- toYaml (last .) | nindent 2 }}
{{- end }}

{{- if include "sluice.secured" . }}
  {{- $admin := include "sluice.adminSecret" . }}
  {{- if not (or (.Values.admin).secretName (include "sluice.lookup" (list . "v1" "Secret" $admin) | fromJson)) }}
    {{- include "sluice.generatedSecret" (list . $admin (dict "username" (b64enc "admin") "password" (randAlphaNum 32 | b64enc))) }}
  {{- end }}

  {{- $tls := include "sluice.tlsSecret" . }}
  {{- if not (or (.Values.tls).secretName (include "sluice.lookup" (list . "v1" "Secret" $tls) | fromJson)) }}
    {{- $days := 3650 }}
    {{- $name := print (include "sluice.fullname" .) "-ca" }}
    {{- $stored := (include "sluice.lookup" (list . "v1" "Secret" $name) | fromJson).data }}
    {{- if not $stored }}
      {{- $new := genCA (print $name "." .Release.Namespace | trunc 64) $days }}
      {{- $stored = dict "ca.crt" (b64enc $new.Cert) "ca.key" (b64enc $new.Key) }}
      {{- include "sluice.generatedSecret" (list . $name $stored) }}
    {{- end }}
    {{- $addresses := list }}
    {{- $hosts := list }}
    {{- range include "sluice.names" . | splitList " " }}
      {{- if regexMatch "^[0-9.]+$|:" . }}
        {{- $addresses = append $addresses . }}
      {{- else }}
        {{- $hosts = append $hosts . }}
      {{- end }}
    {{- end }}
    {{- $authority := buildCustomCert (get $stored "ca.crt") (get $stored "ca.key") }}
    {{- $node := genSignedCert (include "sluice.fullname" .) $addresses $hosts $days $authority }}
    {{- include "sluice.generatedSecret" (list . $tls (dict "tls.crt" (b64enc $node.Cert) "tls.key" (b64enc $node.Key) "ca.crt" (get $stored "ca.crt"))) }}
  {{- end }}
{{- end }}
