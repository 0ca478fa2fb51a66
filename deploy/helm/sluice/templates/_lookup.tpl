{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* An object of Kubernetes as JSON: (list ROOT API-VERSION KIND NAME). It is empty under "helm template", so tests replace this file. */}}
{{- define "sluice.lookup" -}}
{{- lookup (index . 1) (index . 2) (first .).Release.Namespace (last .) | toJson -}}
{{- end -}}
