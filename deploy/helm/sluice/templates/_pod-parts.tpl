{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* What the pod of a broker shares with the pod that checks an upgrade. */}}

{{- define "sluice.podAnnotations" -}}
# Each revision of a pod has its own settings, so a wrong one can't reach the pods that still run.
sluice.io/settings: |
  {{- include "sluice.properties" . | nindent 2 }}
{{- with .Values.podAnnotations }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{- define "sluice.podOptions" -}}
securityContext:
  {{- include "sluice.podSecurity" . | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "sluice.podSecurity" -}}
{{- $defaults := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if not .Values.platformAssignsUser -}}
{{- $defaults = merge $defaults (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) -}}
{{- end -}}
{{- mergeOverwrite $defaults (.Values.podSecurityContext | default dict) | toYaml -}}
{{- end -}}

{{- define "sluice.containerSecurity" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- mergeOverwrite $defaults (.Values.containerSecurityContext | default dict) | toYaml -}}
{{- end -}}

{{- define "sluice.loginFiles" -}}
/opt/sluice/bin/sluice security login-files /run/sluice/login --admin /run/sluice/admin --ca /run/sluice/tls/ca.crt
{{- end -}}

{{- define "sluice.start" -}}
{{- $secured := include "sluice.secured" . -}}
{{- $host := print "$POD_NAME." (include "sluice.podDomain" .) -}}
{{- $listeners := print (include "sluice.protocol" .) "://0.0.0.0:9092" -}}
{{- $advertised := print (include "sluice.protocol" .) "://" $host ":9092" -}}
{{- with include "sluice.external" . | fromYaml -}}
{{- $port := ternary (printf "$((%d + ${POD_NAME##*-}))" (int .firstNodePort)) "9094" (eq .type "NodePort") -}}
{{- $listeners = print $listeners ",EXTERNAL://0.0.0.0:9094" -}}
{{- $advertised = print $advertised ",EXTERNAL://" (.host | default "$HOST_IP" | replace "{node}" "${POD_NAME##*-}") ":" $port -}}
{{- end -}}
/opt/sluice/bin/sluice start --config /etc/sluice/sluice.properties --log-level {{ .Values.logLevel }} \
  --node "${POD_NAME##*-}" --data /var/lib/sluice/data \
  --akka "{{ ternary $host "$POD_IP" (eq .Values.discovery "static") }}:2551" \
  --kafka {{ $listeners }} --http {{ if $secured }}https://{{ end }}0.0.0.0:8080 \
  {{- with include "sluice.mqtt" . | fromYaml }}
  --{{ .name }} 0.0.0.0:{{ .port }} \
  {{- end }}
  {{- if $secured }}
  -D "super.users=User:$(cat /run/sluice/admin/username)"{{ with get .Values.settings "super.users" }}{{ print ";" . | replace "'" "'\\''" | squote }}{{ end }} \
  {{- end }}
  {{- if (.Values.tier).secretName }}
  -D 'sluice.tier.s3.access.key=${file:/run/sluice/s3/AWS_ACCESS_KEY_ID}' \
  -D 'sluice.tier.s3.secret.key=${file:/run/sluice/s3/AWS_SECRET_ACCESS_KEY}' \
  {{- end }}
  {{- if (.Values.rack).nodeLabel }}
  -D "broker.rack=$rack" \
  {{- end }}
  -D "advertised.listeners={{ $advertised }}"
{{- end -}}

{{- define "sluice.env" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- if (.Values.external).type }}
- name: HOST_IP
  valueFrom:
    fieldRef:
      fieldPath: status.hostIP
{{- end }}
{{- if (.Values.rack).nodeLabel }}
- name: NODE_NAME
  valueFrom:
    fieldRef:
      fieldPath: spec.nodeName
{{- end }}
- name: SLUICE_JAVA_OPTS
  value: {{ .Values.javaOptions | quote }}
{{- if include "sluice.secured" . }}
# for commands that run in the pod
- name: SLUICE_BOOTSTRAP
  value: "$(POD_NAME).{{ include "sluice.podDomain" . }}:9092"
- name: SLUICE_CLIENT_CONFIG
  value: /run/sluice/login/client.properties
{{- end }}
{{- with .Values.extraEnv }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{- define "sluice.volumeMounts" -}}
- name: data
  mountPath: /var/lib/sluice
- name: pod-settings
  mountPath: /etc/sluice
  readOnly: true
# The JVM needs a writable temporary folder.
- name: tmp
  mountPath: /tmp
{{- if include "sluice.secured" . }}
- name: tls
  mountPath: /run/sluice/tls
  readOnly: true
- name: admin
  mountPath: /run/sluice/admin
  readOnly: true
- name: login
  mountPath: /run/sluice/login
{{- end }}
{{- if (.Values.tier).secretName }}
- name: s3
  mountPath: /run/sluice/s3
  readOnly: true
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{/* All but the volume for the data. */}}
{{- define "sluice.volumes" -}}
- name: pod-settings
  downwardAPI:
    items:
      - path: sluice.properties
        fieldRef:
          fieldPath: metadata.annotations['sluice.io/settings']
{{- /* Connectors stage large files here, and the kubelet would evict the broker for exceeding a size limit. */}}
- name: tmp
  emptyDir: {}
{{- if include "sluice.secured" . }}
- name: tls
  secret:
    secretName: {{ include "sluice.tlsSecret" . | quote }}
    defaultMode: 288 # 0440
- name: admin
  secret:
    secretName: {{ include "sluice.adminSecret" . | quote }}
    defaultMode: 288 # 0440
# holds the password, which must not reach the machine's disk
- name: login
  emptyDir:
    medium: Memory
    sizeLimit: 1Mi
{{- end }}
{{- with (.Values.tier).secretName }}
- name: s3
  secret:
    secretName: {{ . | quote }}
    defaultMode: 288 # 0440
{{- end }}
{{- with .Values.extraVolumes }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}
