{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* What all nodes have in common. The rest is in their command. */}}
{{- define "sluice.properties" -}}
sluice.cluster.voters={{ include "sluice.voters" . }}
{{- if eq .Values.discovery "static" }}
sluice.cluster.seeds={{ include "sluice.seeds" . }}
{{- else }}
sluice.cluster.discovery={{ .Values.discovery }}
sluice.cluster.discovery.selector=app.kubernetes.io/name={{ .Chart.Name }},app.kubernetes.io/instance={{ .Release.Name }}
{{- end }}
{{- $settings := .Values.settings }}
{{- if include "sluice.secured" . }}
{{- $settings = mergeOverwrite (include "sluice.securitySettings" . | fromYaml) $settings }}
{{- end }}
{{- if (.Values.tier).store }}
{{- $settings = mergeOverwrite (include "sluice.tierSettings" .Values.tier | fromYaml) $settings }}
{{- end }}
{{- if (.Values.external).type }}
{{- $protocol := include "sluice.protocol" . }}
{{- $settings = merge (deepCopy $settings) (dict "listener.security.protocol.map" (printf "%s:%s,EXTERNAL:%s" $protocol $protocol $protocol)) }}
{{- end }}
{{- range $key, $value := $settings }}
{{ $key }}={{ if kindIs "float64" $value }}{{ if eq $value (floor $value) }}{{ int64 $value }}{{ else }}{{ $value }}{{ end }}{{ else }}{{ toString $value | trimSuffix "\n" | replace "\n" "\\n" }}{{ end }}
{{- end }}
{{- end -}}

{{/* Broker numbers are the pods' ordinals. */}}
{{- define "sluice.voters" -}}
{{- $voters := int .Values.voters -}}
{{- if gt $voters (int .Values.nodes) -}}
{{- fail (printf "voters: %d, but there are only %d nodes" $voters (int .Values.nodes)) -}}
{{- end -}}
{{- range $i := until $voters -}}{{- if $i }},{{ end -}}{{ $i }}{{- end -}}
{{- end -}}

{{/* Three nodes are seeds even if only one votes, so that they find each other if all get a vote. */}}
{{- define "sluice.seeds" -}}
{{- $root := . -}}
{{- range $i := until (max .Values.voters (ternary 3 1 (ge (int .Values.nodes) 3)) | int) -}}
{{- if $i }},{{ end -}}{{ include "sluice.fullname" $root }}-{{ $i }}.{{ include "sluice.podDomain" $root }}:2551
{{- end -}}
{{- end -}}

{{/* The settings that "sluice security init" writes, with the paths of a pod. */}}
{{- define "sluice.securitySettings" -}}
ssl.keystore.type: PEM
ssl.keystore.location: /run/sluice/tls/tls.key,/run/sluice/tls/tls.crt
ssl.truststore.type: PEM
ssl.truststore.location: /run/sluice/tls/ca.crt
inter.broker.listener.name: SASL_SSL
sluice.cluster.tls: "true"
sasl.enabled.mechanisms: SCRAM-SHA-512,SCRAM-SHA-256,PLAIN
sluice.security.bootstrap.file: /run/sluice/login/first-users
authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
{{- end -}}

{{/* The settings of the store for tiered topics, without its keys. */}}
{{- define "sluice.tierSettings" -}}
sluice.tier.store: {{ .store | quote }}
{{- if hasPrefix "s3://" .store }}
{{- if eq (empty .secretName) (empty .credentialsChain) }}
{{- fail "tier.store: a bucket needs either tier.secretName or tier.credentialsChain" }}
{{- end }}
{{- with .endpoint }}
sluice.tier.s3.endpoint: {{ . | quote }}
{{- end }}
{{- with .region }}
sluice.tier.s3.region: {{ . | quote }}
{{- end }}
sluice.tier.s3.path.style: {{ .pathStyle | default false | quote }}
sluice.tier.s3.credentials.chain: {{ .credentialsChain | default false | quote }}
{{- end }}
{{- end -}}

{{/* The value of a key in the text of a properties file: (list TEXT KEY). The last line wins. */}}
{{- define "sluice.property" -}}
{{- $prefix := print (last .) "=" -}}
{{- regexFindAll (printf "(?m)^%s.*" (regexQuoteMeta $prefix)) (first .) -1 | last | default "" | trimPrefix $prefix -}}
{{- end -}}
