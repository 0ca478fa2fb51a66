{{- $name := include "sluice.fullname" . }}
{{- $account := include "sluice.serviceAccount" . }}
{{- $before := (include "sluice.live" . | fromJson).before }}
{{- $after := include "sluice.record" . | fromYaml }}
{{- $brokers := list }}
{{- range until (min 3 $before.NODES | max 1 | int) }}
{{- $brokers = append $brokers (printf "%s-%d.%s:9092" $name . (include "sluice.podDomain" $)) }}
{{- end }}
# Tries the image, settings and secrets before a broker gets them. It is no Job, so that Helm shows why Kubernetes refuses such a pod.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-check
  labels:
    # Another name keeps it out of the services, the disruption budget and the discovery.
    {{- merge (dict "app.kubernetes.io/name" (print .Chart.Name "-check")) (.Values.podLabels | default dict) (include "sluice.labels" . | fromYaml) | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    {{- include "sluice.podAnnotations" . | nindent 4 }}
spec:
  restartPolicy: Never
  activeDeadlineSeconds: {{ .Values.checkTimeoutSeconds | default 240 | int }}
  terminationGracePeriodSeconds: 1
  {{- /* An account that this upgrade creates is not there yet. */}}
  {{- if or (not .Values.serviceAccount.create) (include "sluice.lookup" (list . "v1" "ServiceAccount" $account) | fromJson) }}
  serviceAccountName: {{ $account }}
  {{- end }}
  automountServiceAccountToken: false
  {{- include "sluice.podOptions" . | nindent 2 }}
  {{- with (.Values.affinity).nodeAffinity }}
  affinity:
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
  {{- end }}
  containers:
    - name: check
      image: {{ include "sluice.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      terminationMessagePolicy: FallbackToLogsOnError
      command:
        - /bin/sh
        - -ec
        - |
          exec 2>&1
          trap '[ $? = 0 ] || echo "The release is unchanged."' EXIT
          refuse() { echo "sluice: $1"; exit 1; }
          runs() { getent hosts {{ $name }}-nodes > /dev/null; }
          ask() { /opt/sluice/bin/sluice "$@" --bootstrap {{ join "," $brokers }}; }

          # The chart records its baseline, so this needs no login. The record is true only if the image has the same.
          baseline={{ include "sluice.baseline" . }}
          SLUICE_JAVA_OPTS= /opt/sluice/bin/sluice kubernetes baseline 2>&1 | grep -qx $baseline ||
            refuse "the image {{ include "sluice.image" . }} is from another build than this chart"
          if [ "${OLD_NETWORK##* }" != "baseline=$baseline" ] && runs; then
            refuse "{{ include "sluice.otherBaseline" . }}"
          fi

          POD_NAME={{ $name }}-0
          {{- if include "sluice.secured" . }}
          {{ include "sluice.loginFiles" . }}
          {{- end }}
          {{ include "sluice.start" . | indent 10 | trim }} --check

          # Only the changes below need an answer from the cluster, so all others can repair one that is down.
          nodes={{ $after.NODES }} voters={{ $after.VOTERS }} network={{ squote $after.NETWORK }} secrets={{ squote $after.SECRETS }}
          : "${OLD_NODES:={{ $before.NODES }}}" "${OLD_VOTERS:={{ $before.VOTERS }}}" "${OLD_NETWORK:=$network}" "${OLD_SECRETS:=$secrets}"
          if [ "$network" != "$OLD_NETWORK" ] && runs; then
            refuse "the change from ($OLD_NETWORK) to ($network) {{ include "sluice.stopFirst" . }}"
          fi
          if [ "$secrets" != "$OLD_SECRETS" ] && runs; then
            ask cluster nodes > /dev/null || refuse "the running nodes do not accept the secrets $secrets. Create a new login first, with sluice security user set. A new authority {{ include "sluice.stopFirst" . }}"
          fi
          if [ "$voters" -lt "$OLD_VOTERS" ] || [ "$nodes" -lt "$OLD_NODES" ]; then
            ask kubernetes check --nodes "$nodes" --voters "$voters"
          fi
      # A rollback renders nothing again, so the pod reads the present state when it starts.
      envFrom:
        - prefix: OLD_
          configMapRef:
            name: {{ $name }}
            optional: true
      env:
        {{- include "sluice.env" . | nindent 8 }}
      resources:
        # The machines may have no room for another broker.
        requests:
          cpu: 50m
          memory: 256Mi
        {{- with (include "sluice.resources" . | fromYaml).limits }}
        limits:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      securityContext:
        {{- include "sluice.containerSecurity" . | nindent 8 }}
      volumeMounts:
        {{- include "sluice.volumeMounts" . | nindent 8 }}
  volumes:
    - name: data
      emptyDir: {}
    {{- include "sluice.volumes" . | nindent 4 }}
