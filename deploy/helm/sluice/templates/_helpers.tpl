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

{{/* Broker numbers are the pods' ordinals. */}}
{{- define "sluice.voters" -}}
{{- $voters := int .Values.voters -}}
{{- if gt $voters (int .Values.nodes) -}}
{{- fail (printf "voters: %d, but there are only %d nodes" $voters (int .Values.nodes)) -}}
{{- end -}}
{{- range $i := until $voters -}}{{- if $i }},{{ end -}}{{ $i }}{{- end -}}
{{- end -}}

{{- define "sluice.seeds" -}}
{{- $root := . -}}
{{- range $i := until (int .Values.voters) -}}
{{- if $i }},{{ end -}}{{ include "sluice.fullname" $root }}-{{ $i }}.{{ include "sluice.podDomain" $root }}:2551
{{- end -}}
{{- end -}}

{{/* Not empty if the release is secured. */}}
{{- define "sluice.secured" -}}
{{- $tls := (.Values.tls).secretName -}}
{{- if ne (empty $tls) (empty (.Values.admin).secretName) -}}
{{- fail "tls.secretName and admin.secretName: set both or neither" -}}
{{- end -}}
{{- if $tls -}}true{{- end -}}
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

{{/* Not empty if the service can be reached from outside the Kubernetes cluster. */}}
{{- define "sluice.outsideWarning" -}}
{{- if ne .Values.service.type "ClusterIP" -}}
WARNING: service.type={{ .Values.service.type }} does not let Kafka clients outside the Kubernetes cluster read or write. They can list topics, but then connect to the pods by their internal names (*.{{ include "sluice.podDomain" . }}).
{{- end -}}
{{- end -}}

{{- define "sluice.image" -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote -}}
{{- end -}}

{{- define "sluice.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: ["ALL"]
{{- end -}}

{{/* A quantity of memory in MiB, rounded up. */}}
{{- define "sluice.mebibytes" -}}
{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) -}}
{{- if not (hasKey $units $unit) -}}
{{- fail (printf "memory: %v is not a quantity such as 3Gi" .) -}}
{{- end -}}
{{- divf (mulf (trimSuffix $unit (toString .)) (get $units $unit)) 1048576 | ceil | int64 -}}
{{- end -}}

{{/* The resources of the broker, with the memory of Connect's worker, which runs in the same container. */}}
{{- define "sluice.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- $connect := .Values.connect | default dict -}}
{{- $worker := include "sluice.mebibytes" (dig "memory" "1Gi" $connect) | int64 -}}
{{- if and $worker (ne (get (.Values.settings | default dict) "sluice.connect.enable" | toString | lower) "false") -}}
{{- range $kind := ternary (list "limits") (list "limits" "requests") (empty $connect.plugins) -}}
{{- $amounts := get $resources $kind | default dict -}}
{{- with $amounts.memory -}}
{{- $_ := set $amounts "memory" (printf "%dMi" (add (include "sluice.mebibytes" .) $worker)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}
