{{/*
Each service's port, the services that it calls, and its own optional secrets. Every service calls users for token
revocations and cart for the shop settings. deploy/helm/tests/check.py compares this with deploy/compose.yaml.
*/}}
{{- define "prost.services" -}}
gateway: {port: 8080, calls: [users, products, cart, orders, payments, analytics], secrets: [ALERT_URL]}
products: {port: 8081, calls: [users, cart, orders, payments], consumer: true}
cart: {port: 8082, calls: [users, products, orders], consumer: true}
users: {port: 8083, calls: [cart], secrets: [SMTP_URL, ALERT_URL]}
orders: {port: 8084, calls: [users, products, cart, payments], consumer: true, secrets: [SMTP_URL]}
payments: {port: 8085, calls: [users, cart], consumer: true, secrets: [STRIPE_SECRET_KEY, STRIPE_WEBHOOK_SECRET, PAYPAL_CLIENT_ID, PAYPAL_CLIENT_SECRET, PAYPAL_MODE, PAYPAL_WEBHOOK_ID]}
analytics: {port: 8086, calls: [users, products, cart, orders], consumer: true}
{{- end }}

{{/* The prefix of all resource names. */}}
{{- define "prost.name" -}}
{{ ternary .Release.Name (printf "prost-%s" .Release.Name) (hasPrefix "prost" .Release.Name) | trunc 53 | trimSuffix "-" }}
{{- end }}

{{/* The remaining templates take a list: the root context, a component's name, and sometimes more. */}}
{{- define "prost.selector" -}}
app.kubernetes.io/name: prost
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- define "prost.metadata" -}}
{{- $root := first . -}}
name: {{ include "prost.name" $root }}-{{ index . 1 }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "prost.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service }}
{{- end }}

{{/* A container's variables. A component that is not a service is a job, and gets the owner's logins. */}}
{{- define "prost.env" -}}
{{- $root := first . }}
{{- $name := index . 1 }}
{{- $values := $root.Values }}
{{- $services := include "prost.services" $root | fromYaml }}
{{- $service := get $services $name | default dict }}
{{- $job := empty $service }}
{{- $required := list "JWT_SECRET" }}
{{- if or $job (not $values.rabbitmq.enabled) (and (not $values.database.serviceLogins) (ne $name "gateway")) }}
  {{- $required = append $required "DATABASE_URL" }}
{{- end }}
{{- if and $values.rabbitmq.enabled (or $job (not $values.rabbitmq.serviceLogins)) }}
  {{- $required = append $required "AMQP_URL" }}
{{- end }}
{{- range ternary (keys $services | sortAlpha) (list $name) $job }}
  {{- if and $values.database.serviceLogins (ne . "gateway") }}
    {{- $required = append $required (printf "%s_DATABASE_URL" (upper .)) }}
  {{- end }}
  {{- if and $values.rabbitmq.enabled $values.rabbitmq.serviceLogins }}
    {{- $required = append $required (printf "%s_AMQP_URL" (upper .)) }}
  {{- end }}
{{- end }}
{{- if and $values.redis.enabled (eq $name "products") }}
  {{- $required = append $required "REDIS_URL" }}
{{- end }}
{{- $optional := concat (list "JWT_SECRET_PREVIOUS" "OTEL_EXPORTER_OTLP_HEADERS" "OTEL_EXPORTER_OTLP_TRACES_HEADERS") ($service.secrets | default list) }}
{{- if or $job (has $name (list "users" "cart" "orders" "payments" "analytics")) }}
  {{- $optional = concat $optional (list "SECRETS_KEY" "SECRETS_KEY_PREVIOUS") }}
{{- end }}
{{- $storage := or $job (eq $name "products") }}
{{- if $storage }}
  {{- $optional = concat $optional (list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" "AWS_SESSION_TOKEN") }}
{{- end }}
{{- $plain := dict "HOST" "0.0.0.0" "LOG_FORMAT" "json" }}
{{- if $job }}
  {{- $_ := set $plain "TMPDIR" "/scratch" }}
{{- end }}
{{- if $values.ingress.enabled }}
  {{- $_ := set $plain "SHOP_URL" (printf "https://%s" $values.ingress.host) }}
{{- end }}
{{- range $service.calls }}
  {{- $_ := set $plain (printf "%s_URL" (upper .)) (printf "http://%s-%s:%v" (include "prost.name" $root) . (get $services .).port) }}
{{- end }}
{{- range $key, $value := $values.settings }}
  {{- if regexMatch "SECRET|^PAYPAL_(CLIENT_ID|MODE|WEBHOOK_ID)$|^AWS_(ACCESS_KEY_ID|SESSION_TOKEN)$|(DATABASE|AMQP|REDIS|SMTP|ALERT)_URL$|^OTEL_.*_HEADERS$" $key }}
    {{- fail (printf "settings.%s is a secret: put it in the Secret %s" $key $values.secretName) }}
  {{- else if regexMatch "^HOST$|(^|_)PORT$|^(USERS|PRODUCTS|CART|ORDERS|PAYMENTS|ANALYTICS)_URL$" $key }}
    {{- fail (printf "settings.%s is set by the chart: remove it" $key) }}
  {{- else if or (and (hasPrefix "BACKUP_" $key) (not $job)) (and (regexMatch "^IMAGES_TO$|^AWS_" $key) (not $storage)) }}
    {{- continue }}
  {{- end }}
  {{- /* toJson keeps large numbers out of exponent notation. */}}
  {{- $_ := set $plain $key (ternary $value (toJson $value) (kindIs "string" $value)) }}
{{- end }}
{{- range $key, $value := $plain }}
- {name: {{ quote $key }}, value: {{ $value | replace "$" "$$" | quote }}}
{{- end }}
{{- range concat $required $optional }}
- name: {{ . }}
  valueFrom:
    secretKeyRef: {name: {{ quote $values.secretName }}, key: {{ . }}, optional: {{ has . $optional }}}
{{- end }}
{{- end }}

{{/* A pod template that ends inside its container, so that the caller can add to it. The third item is the arguments. */}}
{{- define "prost.pod" -}}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $own := get $values.services (index . 1) | default dict }}
{{- $volumes := $values.volumes }}
{{- $mounts := $values.volumeMounts }}
{{- if not $own }}
  {{- /* For the temporary files of backups and restores. */}}
  {{- $volumes = append $volumes (dict "name" "prost-scratch" "emptyDir" dict) }}
  {{- $mounts = append $mounts (dict "name" "prost-scratch" "mountPath" "/scratch") }}
{{- end -}}
metadata:
  labels:
    {{- include "prost.selector" . | nindent 4 }}
  annotations: {{ toJson $values.podAnnotations }}
spec:
  restartPolicy: {{ eq (index . 1) "migrate" | ternary "Never" "Always" }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  # A service drains for at most 40 s, after the preStop pause.
  terminationGracePeriodSeconds: 60
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile: {type: RuntimeDefault}
  imagePullSecrets: {{ toJson $values.image.pullSecrets }}
  nodeSelector: {{ toJson $values.nodeSelector }}
  tolerations: {{ toJson $values.tolerations }}
  topologySpreadConstraints:
    {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
    - topologyKey: {{ . }}
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "prost.selector" $ | nindent 10 }}
    {{- end }}
  volumes: {{ toJson $volumes }}
  containers:
    - name: prost
      image: "{{ required "set image.repository to an image built from deploy/Dockerfile" $values.image.repository }}:{{ $own.imageTag | default $values.image.tag | default $root.Chart.AppVersion }}"
      imagePullPolicy: {{ $values.image.pullPolicy }}
      args: {{ index . 2 | toStrings | toJson }}
      env:
        {{- include "prost.env" . | trim | nindent 8 }}
      resources: {{ mergeOverwrite (deepCopy $values.resources) ($own.resources | default dict) | toJson }}
      volumeMounts: {{ toJson $mounts }}
      terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
{{- end }}

{{/* The spec of a component's NetworkPolicy. */}}
{{- define "prost.policy" -}}
{{- $root := first . }}
{{- $name := index . 1 }}
{{- $policy := $root.Values.networkPolicy }}
{{- $services := include "prost.services" $root | fromYaml }}
{{- $service := get $services $name | default dict -}}
podSelector:
  matchLabels:
    {{- include "prost.selector" . | nindent 4 }}
policyTypes: [Ingress{{ if $policy.serverEgress }}, Egress{{ end }}]
{{- if $service }}
ingress:
  - ports: [{port: {{ $service.port }}}]
    {{- if or (ne $name "gateway") $policy.gatewayFrom }}
    from:
      {{- range $caller, $other := $services }}
      {{- if has $name $other.calls }}
      - podSelector:
          matchLabels:
            {{- include "prost.selector" (list $root $caller) | nindent 12 }}
      {{- end }}
      {{- end }}
      {{- range concat $policy.monitoringFrom (ternary $policy.gatewayFrom list (eq $name "gateway")) }}
      - {{ toJson . }}
      {{- end }}
    {{- end }}
{{- end }}
{{- if $policy.serverEgress }}
egress:
  - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  {{- range $service.calls }}
  - ports: [{port: {{ (get $services .).port }}}]
    to:
      - podSelector:
          matchLabels:
            {{- include "prost.selector" (list $root .) | nindent 12 }}
  {{- end }}
  {{- range concat $policy.serverEgress $policy.internetEgress }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
{{- end }}
