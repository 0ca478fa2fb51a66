{{- /* Renders nothing. It refuses values that contradict each other, or that would harm the running release. */}}
{{- $name := include "sluice.fullname" . }}
{{- $kubectl := print "kubectl -n " .Release.Namespace }}
{{- $settings := .Values.settings | default dict }}

{{- $fixed := list "listeners" "advertised.listeners" "node.id" "broker.id" "log.dir" "log.dirs" "sluice.http.listen" "sluice.cluster.listen" }}
{{- if (.Values.rack).nodeLabel }}
  {{- $fixed = append $fixed "broker.rack" }}
{{- end }}
{{- if (.Values.tier).secretName }}
  {{- $fixed = concat $fixed (list "sluice.tier.s3.access.key" "sluice.tier.s3.secret.key") }}
{{- end }}
{{- range $fixed }}
  {{- if hasKey $settings . }}
    {{- fail (printf "settings: remove %s, because the chart sets it%s" . (ternary ". For clients outside Kubernetes, set external.type" "" (hasSuffix "listeners" .))) }}
  {{- end }}
{{- end }}
{{- range $label, $own := include "sluice.selectorLabels" . | fromYaml }}
  {{- if ne (dig $label $own ($.Values.podLabels | default dict)) $own }}
    {{- fail (printf "podLabels: remove %s, because the chart sets it" $label) }}
  {{- end }}
{{- end }}
{{- with include "sluice.external" . | fromYaml }}
  {{- if and (eq .type "LoadBalancer") (not (contains "{node}" .host)) }}
    {{- fail "external.host: each load balancer needs its own name, such as sluice-{node}.example.com" }}
  {{- end }}
{{- end }}
{{- with include "sluice.resources" . | fromYaml }}
  {{- if and (.limits).memory (gt (include "sluice.mebibytes" ((.requests).memory | default 0) | int) (include "sluice.mebibytes" .limits.memory | int)) }}
    {{- fail (printf "resources: the memory request %v is above the limit %v" .requests.memory .limits.memory) }}
  {{- end }}
{{- end }}

{{- if ne (int .Values.uncheckedRevision) .Release.Revision }}
{{- $anyway := printf "--set uncheckedRevision=%d" .Release.Revision }}
{{- $live := include "sluice.live" . | fromJson }}

{{- with $label := (.Values.rack).nodeLabel }}
  {{- $machines := (include "sluice.lookup" (list $ "v1" "Node" "") | fromJson).items }}
  {{- $found := false }}
  {{- range $machines }}
    {{- $found = or $found (dig "metadata" "labels" $label "" .) }}
  {{- end }}
  {{- if and $machines (not $found) }}
    {{- fail (printf "rack.nodeLabel: no Kubernetes node has the label %s" $label) }}
  {{- end }}
{{- end }}

{{- if $live.installed }}
  {{- if not (or $live.secured (kindIs "bool" (.Values.security).open) (.Values.tls).secretName (.Values.admin).secretName) }}
    {{- fail "security.open: the release has no logins, and its clients would be locked out. Set false to secure it (see docs/guides/security.md), or true to leave it open" }}
  {{- end }}

  {{- $needed := dict "tls" (list "tls.crt" "tls.key" "ca.crt") "admin" (list "username" "password") "tier" (list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY") }}
  {{- range $value, $keys := $needed }}
    {{- with $secret := (get $.Values $value | default dict).secretName }}
      {{- $data := (include "sluice.lookup" (list $ "v1" "Secret" $secret) | fromJson).data | default dict }}
      {{- range $keys }}
        {{- if not (hasKey $data .) }}
          {{- fail (printf "%s.secretName: there is no Secret %s with the key %s. Create it first" $value $secret .) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}

  {{- if not .Values.serviceAccount.create }}
    {{- $account := include "sluice.lookup" (list . "v1" "ServiceAccount" (include "sluice.serviceAccount" .)) | fromJson }}
    {{- $own := eq (dig "metadata" "labels" "app.kubernetes.io/name" "" $account) .Chart.Name }}
    {{- $annotations := dig "metadata" "annotations" dict $account }}
    {{- if and $own (eq (get $annotations "meta.helm.sh/release-name") .Release.Name) (ne (get $annotations "helm.sh/resource-policy") "keep") }}
      {{- fail (printf "serviceAccount.create: Helm would delete the account of the pods. First run %s annotate serviceaccount %s helm.sh/resource-policy=keep" $kubectl $account.metadata.name) }}
    {{- end }}
  {{- end }}

  {{- /* Kubernetes replaces pods from the last to the first, and does not look at those that are still to come. */}}
  {{- $restarts := ne (dig "metadata" "annotations" "checksum/pod" "" $live.set) (include "sluice.pod" . | fromYaml | toJson | sha256sum) }}
  {{- $first := dict }}
  {{- $unready := "" }}
  {{- range until (min $live.before.NODES .Values.nodes | int) }}
    {{- $podName := printf "%s-%d" $name . }}
    {{- $pod := include "sluice.lookup" (list $ "v1" "Pod" $podName) | fromJson }}
    {{- if and $pod (not $live.joinable) }}
      {{- fail (include "sluice.otherBaseline" $) }}
    {{- end }}
    {{- $first = or $first $pod }}
    {{- $ready := false }}
    {{- range ($pod.status).conditions }}
      {{- $ready = or $ready (and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp)) }}
    {{- end }}
    {{- if not $ready }}
      {{- $unready = $podName }}
    {{- else if and $unready $restarts }}
      {{- fail (printf "pod %s is not ready, and this upgrade would stop another one. Wait for it, or accept an outage with %s" $unready $anyway) }}
    {{- end }}
  {{- end }}

  {{- with $first }}
    {{- $old := dig "metadata" "annotations" "sluice.io/settings" "" . }}
    {{- $new := include "sluice.properties" $ }}
    {{- $prefix := printf "$POD_NAME.%s-nodes.%s.svc." $name $.Release.Namespace }}
    {{- $domain := regexFind (print (regexQuoteMeta $prefix) "[^:]+") (toJson .spec.containers) | trimPrefix $prefix }}
    {{- $from := include "sluice.network" (list $old $domain) }}
    {{- $to := include "sluice.network" (list $new $.Values.clusterDomain) }}
    {{- if ne $from $to }}
      {{- fail (printf "the change from (%s) to (%s) %s" $from $to (include "sluice.stopFirst" $)) }}
    {{- end }}
    {{- range list "sluice.cluster.voters" "sluice.cluster.seeds" "sluice.cluster.discovery.selector" "sluice.cluster.discovery.credentials" }}
      {{- if and (hasKey $settings .) (ne (include "sluice.property" (list $old .)) (include "sluice.property" (list $new .))) }}
        {{- fail (printf "settings: remove %s, because the chart sets it from voters and discovery" .) }}
      {{- end }}
    {{- end }}
    {{- $store := include "sluice.property" (list $old "sluice.tier.store") }}
    {{- range list "sluice.tier.store" "sluice.tier.s3.endpoint" }}
      {{- if and $store (ne (include "sluice.property" (list $old .)) (include "sluice.property" (list $new .))) }}
        {{- fail (printf "tier: a change of %s would cut topics off from their history in %s. Stop the pods and copy it. If there is nothing to copy, add %s" . $store $anyway) }}
      {{- end }}
    {{- end }}
  {{- end }}

  {{- with $live.set.spec }}
    {{- if gt (int64 .replicas) (max $live.before.NODES $.Values.nodes) }}
      {{- fail (printf "nodes: the StatefulSet was scaled to %v without Helm. First upgrade with nodes=%v" .replicas .replicas) }}
    {{- end }}

    {{- $old := merge dict (first .template.spec.containers).securityContext .template.spec.securityContext }}
    {{- $new := merge (include "sluice.containerSecurity" $ | fromYaml) (include "sluice.podSecurity" $ | fromYaml) }}
    {{- if ne (int $old.runAsUser) (int $new.runAsUser) }}
      {{- fail (printf "runAsUser: the data belongs to user %s. Delete the StatefulSet, change the owner of the files on its volumes, and try again" (int $old.runAsUser | default "ids that the platform chose" | toString)) }}
    {{- end }}

    {{- $claim := (first .volumeClaimTemplates).spec }}
    {{- $size := $claim.resources.requests.storage }}
    {{- if or (ne (include "sluice.mebibytes" $size) (include "sluice.mebibytes" $.Values.storage.size)) (ne ($claim.storageClassName | default "") ($.Values.storage.class | default "")) }}
      {{- fail (printf "storage: a StatefulSet can't change the size (%v) or class of its volumes. Resize the claims, run %s delete statefulset %s --cascade=orphan, which keeps the pods, and try again" $size $kubectl $name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
