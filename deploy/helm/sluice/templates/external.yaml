{{- with $external := include "sluice.external" . | fromYaml }}
{{- $name := include "sluice.fullname" $ }}
{{- $newPorts := list }}
{{- range $node := until (int $.Values.nodes) }}
{{- $service := printf "%s-%d-external" $name $node }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $service }}
  labels:
    {{- include "sluice.labels" $ | nindent 4 }}
  {{- with $external.annotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ $key }}: {{ replace "{node}" (toString $node) $value | quote }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $external.type }}
  # A broker may lead partitions while it is not ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "sluice.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $node }}
  ports:
    - name: external
      port: 9094
      targetPort: external
      protocol: TCP
      {{- if eq $external.type "NodePort" }}
      {{- $port := add $external.firstNodePort $node }}
      nodePort: {{ $port }}
      {{- $held := include "sluice.lookup" (list $ "v1" "Service" $service) | fromJson | dig "spec" "ports" (list dict) | first }}
      {{- if ne (int64 $held.nodePort) $port }}
      {{- $newPorts = append $newPorts $port }}
      {{- end }}
      {{- end }}
{{- end }}
{{- if and $newPorts (include "sluice.live" $ | fromJson).installed }}
---
# Holds the new ports for a moment. If one is taken or out of range, the upgrade ends before a broker advertises it.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-check-ports
  labels:
    {{- include "sluice.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
spec:
  type: NodePort
  ports:
    {{- range $newPorts }}
    - name: port-{{ . }}
      port: {{ . }}
      nodePort: {{ . }}
    {{- end }}
{{- end }}
{{- end }}
