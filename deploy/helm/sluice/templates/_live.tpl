{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* Nodes run together only if they have the same baseline. It must equal MetadataLevels.BASELINE of the image. */}}
{{- define "sluice.baseline" -}}15{{- end -}}

{{/* What the ConfigMap tells the check of the next upgrade or rollback. */}}
{{- define "sluice.record" -}}
NODES: {{ int .Values.nodes | quote }}
VOTERS: {{ int .Values.voters | quote }}
NETWORK: {{ include "sluice.network" (list (include "sluice.properties" .) .Values.clusterDomain) | quote }}
SECRETS: "{{ if include "sluice.secured" . }}{{ include "sluice.tlsSecret" . }},{{ include "sluice.adminSecret" . }}{{ end }}"
{{- end -}}

{{/* What nodes must agree on to reach each other: (list PROPERTIES CLUSTER-DOMAIN). */}}
{{- define "sluice.network" -}}
{{- $tls := include "sluice.property" (list (first .) "sluice.cluster.tls") | default "false" | lower -}}
{{- $discovery := include "sluice.property" (list (first .) "sluice.cluster.discovery") | default "static" -}}
tls={{ $tls }} discovery={{ $discovery }} clusterDomain={{ last . }} baseline={{ include "sluice.baseline" . }}
{{- end -}}

{{- define "sluice.stopFirst" -}}
needs all pods stopped. Run kubectl -n {{ .Release.Namespace }} delete statefulset {{ include "sluice.fullname" . }} --cascade=foreground, which keeps the volumes, and try again
{{- end -}}

{{- define "sluice.otherBaseline" -}}
the running pods can't join those of this build, so the upgrade {{ include "sluice.stopFirst" . }}
{{- end -}}

{{/*
The release before this upgrade, as JSON.
  installed  whether Kubernetes has it
  set        its StatefulSet
  before     its record. Without one, the values count as unchanged.
  secured    whether its nodes use TLS
  joinable   whether its record has the baseline of this chart
*/}}
{{- define "sluice.live" -}}
{{- $name := include "sluice.fullname" . -}}
{{- $set := include "sluice.lookup" (list . "apps/v1" "StatefulSet" $name) | fromJson -}}
{{- $data := (include "sluice.lookup" (list . "v1" "ConfigMap" $name) | fromJson).data | default dict -}}
{{- $before := merge (dict) $data (include "sluice.record" . | fromYaml) -}}
{{- $joinable := hasSuffix (print " baseline=" (include "sluice.baseline" .)) (get $data "NETWORK") -}}
{{- dict "installed" (not (empty (or $set $data))) "set" $set "before" $before "secured" (toJson (list $data $set) | contains "tls=true") "joinable" $joinable | toJson -}}
{{- end -}}
