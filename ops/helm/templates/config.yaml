{{- /* Nodes do not start with peers that differ from the cluster's members. */}}
{{- with lookup "v1" "Secret" .Release.Namespace (printf "%s-config" .Release.Name) }}
  {{- $before := len (index .data "config.json" | b64dec | fromJson).peers }}
  {{- if not (has (int $.Values.replicas) (list $before (int $.Values.confirmedReplicas))) }}
    {{- fail (printf "the cluster has %d members. Run \"holdfast node add\" or \"holdfast node remove\" first, then set confirmedReplicas as well" $before) }}
  {{- end }}
{{- end }}
# The configuration can contain passwords.
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-config
  labels: {{ include "holdfast.labels" . }}
data:
  config.json: {{ include "holdfast.config" . | b64enc }}
