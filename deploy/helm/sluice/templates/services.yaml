# The DNS names of the pods. A node needs the others before it is ready, so names are there as soon as pods are.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "sluice.fullname" . }}-nodes
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "sluice.selectorLabels" . | nindent 4 }}
  ports:
    - name: kafka
      port: 9092
      targetPort: kafka
      protocol: TCP
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
    - name: akka
      port: 2551
      targetPort: akka
      protocol: TCP
---
# Where clients bootstrap: any node that is ready. It tells them the DNS names of all.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "sluice.fullname" . }}
  labels:
    {{- include "sluice.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with include "sluice.outsideWarning" . }}
  # {{ . }}
  {{- end }}
  type: {{ .Values.service.type }}
  selector:
    {{- include "sluice.selectorLabels" . | nindent 4 }}
  ports:
    - name: kafka
      port: 9092
      targetPort: kafka
      protocol: TCP
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
    {{- with include "sluice.mqtt" . | fromYaml }}
    - name: {{ .name }}
      port: {{ .port }}
      targetPort: {{ .name }}
      protocol: TCP
    {{- end }}
