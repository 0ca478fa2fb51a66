{{- if .Values.networkPolicy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "sluice.fullname" . }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "sluice.selectorLabels" . | nindent 6 }}
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: kafka
          protocol: TCP
        - port: http
          protocol: TCP
        {{- with include "sluice.mqtt" . | fromYaml }}
        - port: {{ .name }}
          protocol: TCP
        {{- end }}
        {{- if (.Values.external).type }}
        - port: external
          protocol: TCP
        {{- end }}
    - ports:
        - port: akka
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              {{- include "sluice.selectorLabels" . | nindent 14 }}
{{- end }}
