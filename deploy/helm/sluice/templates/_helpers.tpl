{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* Name of everything in a release: its own name, with the chart's unless that is in it. */}}
{{- define "sluice.fullname" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name .Chart.Name | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "sluice.selectorLabels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "sluice.labels" -}}
{{ include "sluice.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{- define "sluice.serviceAccount" -}}
{{- if .Values.serviceAccount.create -}}
{{- .Values.serviceAccount.name | default (include "sluice.fullname" .) -}}
{{- else -}}
{{- required "serviceAccount.name: must be set where serviceAccount.create is false" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{/* What a pod's DNS name ends with. */}}
{{- define "sluice.podDomain" -}}
{{- printf "%s-nodes.%s.svc.%s" (include "sluice.fullname" .) .Release.Namespace .Values.clusterDomain -}}
{{- end -}}

{{/* Not empty if the release is secured. */}}
{{- define "sluice.secured" -}}
{{- if not (.Values.security).open -}}
true
{{- else if or (.Values.tls).secretName (.Values.admin).secretName -}}
{{- fail "security.open: contradicts tls.secretName and admin.secretName. Remove it or them" -}}
{{- end -}}
{{- end -}}

{{- define "sluice.adminSecret" -}}
{{- (.Values.admin).secretName | default (print (include "sluice.fullname" .) "-admin") -}}
{{- end -}}

{{/* A generated certificate never changes, so other names get another Secret. */}}
{{- define "sluice.tlsSecret" -}}
{{- with (.Values.tls).secretName -}}
{{- . -}}
{{- else -}}
{{- include "sluice.fullname" . }}-tls-{{ include "sluice.names" . | sha256sum | trunc 8 -}}
{{- end -}}
{{- end -}}

{{/* The names and addresses of a generated certificate, with spaces between them. */}}
{{- define "sluice.names" -}}
{{- $service := include "sluice.fullname" . -}}
{{- $long := print $service "." .Release.Namespace -}}
{{- $names := list (print $long ".svc." .Values.clusterDomain) (print $long ".svc") $long $service (print "*." (include "sluice.podDomain" .)) "localhost" "127.0.0.1" -}}
{{- with include "sluice.external" . | fromYaml -}}
{{- $host := .host | required "external.host: the certificate needs the name or address that clients outside use" -}}
{{- range until (int $.Values.nodes) -}}
{{- $names = append $names (replace "{node}" (toString .) $host) -}}
{{- end -}}
{{- end -}}
{{- concat $names ((.Values.tls).names | default list) | uniq | join " " -}}
{{- end -}}

{{/* The name and number of the MQTT port, if there is one. A secured release takes no passwords without TLS. */}}
{{- define "sluice.mqtt" -}}
{{- if (.Values.mqtt).enabled -}}
{{- ternary (dict "name" "mqtt" "port" 1883) (dict "name" "mqtts" "port" 8883) (empty (include "sluice.secured" .)) | toYaml -}}
{{- end -}}
{{- end -}}

{{- define "sluice.protocol" -}}
{{- if include "sluice.secured" . -}}SASL_SSL{{- else -}}PLAINTEXT{{- end -}}
{{- end -}}

{{/* The values of the listener for clients outside, if there is one. With --reuse-values, their defaults may be absent. */}}
{{- define "sluice.external" -}}
{{- if (.Values.external).type -}}
{{- merge (deepCopy .Values.external) (dict "host" "" "firstNodePort" 30094) | toYaml -}}
{{- end -}}
{{- end -}}

{{/* Not empty if the service can be reached from outside the Kubernetes cluster. */}}
{{- define "sluice.outsideWarning" -}}
{{- if and (ne .Values.service.type "ClusterIP") (not (.Values.external).type) -}}
WARNING: service.type={{ .Values.service.type }} does not let Kafka clients outside the Kubernetes cluster read or write. They can list topics, but then connect to the pods by their internal names (*.{{ include "sluice.podDomain" . }}). Set external.type for them.
{{- end -}}
{{- end -}}

{{- define "sluice.image" -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote -}}
{{- end -}}

{{/* A quantity of bytes in MiB, rounded up. */}}
{{- define "sluice.mebibytes" -}}
{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "P" 1e15 "Pi" 1125899906842624 -}}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) -}}
{{- if not (hasKey $units $unit) -}}
{{- fail (printf "memory: %v is not a quantity such as 3Gi" .) -}}
{{- end -}}
{{- divf (mulf (trimSuffix $unit (toString .)) (get $units $unit)) 1048576 | ceil | int64 -}}
{{- end -}}

{{/* The resources of the broker, with the memory of Connect's worker and the SQL process, which run in the same container. */}}
{{- define "sluice.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- range $engine := list "connect" "sql" -}}
{{- $values := get $.Values $engine | default dict -}}
{{- $memory := include "sluice.mebibytes" (dig "memory" "1Gi" $values) | int64 -}}
{{- if and $memory (ne (get ($.Values.settings | default dict) (printf "sluice.%s.enable" $engine) | toString | lower) "false") -}}
{{- range $kind := ternary (list "limits") (list "limits" "requests") (empty (or $values.plugins $values.reserve)) -}}
{{- $amounts := get $resources $kind | default dict -}}
{{- with $amounts.memory -}}
{{- $_ := set $amounts "memory" (printf "%dMi" (add (include "sluice.mebibytes" .) $memory)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}
