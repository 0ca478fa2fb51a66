{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* What the ConfigMap tells the check of the next upgrade or rollback. */}}
{{- define "sluice.record" -}}
NODES: {{ int .Values.nodes | quote }}
VOTERS: {{ int .Values.voters | quote }}
NETWORK: {{ include "sluice.network" (list (include "sluice.properties" .) .Values.clusterDomain) | quote }}
SECRETS: {{ list (.Values.tls).secretName (.Values.admin).secretName | compact | join "," | quote }}
{{- end -}}

{{/* What nodes must agree on to reach each other: (list PROPERTIES CLUSTER-DOMAIN). */}}
{{- define "sluice.network" -}}
{{- $tls := include "sluice.property" (list (first .) "sluice.cluster.tls") | default "false" | lower -}}
{{- $discovery := include "sluice.property" (list (first .) "sluice.cluster.discovery") | default "static" -}}
tls={{ $tls }} discovery={{ $discovery }} clusterDomain={{ last . }}
{{- end -}}

{{- define "sluice.stopFirst" -}}
needs all pods stopped. Run kubectl -n {{ .Release.Namespace }} delete statefulset {{ include "sluice.fullname" . }} --cascade=foreground, which keeps the volumes, and try again
{{- end -}}

{{/*
The release before this upgrade, as JSON.
  installed  whether Kubernetes has it
  set        its StatefulSet
  shared     the settings that the pods of an earlier chart read from the ConfigMap
  before     its record. An earlier chart wrote none, and what is unknown counts as unchanged.
*/}}
{{- define "sluice.live" -}}
{{- $name := include "sluice.fullname" . -}}
{{- $set := include "sluice.lookup" (list . "apps/v1" "StatefulSet" $name) | fromJson -}}
{{- $data := (include "sluice.lookup" (list . "v1" "ConfigMap" $name) | fromJson).data | default dict -}}
{{- $shared := get $data "sluice.properties" -}}
{{- $before := include "sluice.record" . | fromYaml -}}
{{- if $data.NODES -}}
{{- $before = omit $data "sluice.properties" -}}
{{- else if $shared -}}
{{- $voters := include "sluice.property" (list $shared "sluice.cluster.voters") | splitList "," | len -}}
{{- $nodes := ($set.spec).replicas | default 0 -}}
{{- if not $nodes -}}
{{- range (include "sluice.lookup" (list . "v1" "PersistentVolumeClaim" "") | fromJson).items -}}
{{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name -}}{{- $nodes = add1 $nodes -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- $before = mergeOverwrite $before (dict "VOTERS" $voters "NODES" $nodes) -}}
{{- end -}}
{{- dict "installed" (not (empty (or $set $data))) "set" $set "shared" $shared "before" $before | toJson -}}
{{- end -}}
