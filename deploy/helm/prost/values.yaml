# See "Kubernetes" in docs/operators/deploy.md.

image:
  # Required. An image built from deploy/Dockerfile.
  repository: ""
  # By default, the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# An existing Secret whose keys are variables from docs/reference/configuration.md. Each pod gets only the keys that it needs.
#   Required: JWT_SECRET, DATABASE_URL, and the keys named under database, rabbitmq and redis
#   Optional: JWT_SECRET_PREVIOUS, SMTP_URL, STRIPE_SECRET_KEY, STRIPE_WEBHOOK_SECRET,
#             PAYPAL_CLIENT_ID, PAYPAL_CLIENT_SECRET, PAYPAL_MODE, PAYPAL_WEBHOOK_ID,
#             SECRETS_KEY, SECRETS_KEY_PREVIOUS, ALERT_URL, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN,
#             OTEL_EXPORTER_OTLP_HEADERS, OTEL_EXPORTER_OTLP_TRACES_HEADERS
secretName: prost

database:
  # Needs <SERVICE>_DATABASE_URL for every service but the gateway. If false, services use DATABASE_URL.
  serviceLogins: true
rabbitmq:
  # Needs AMQP_URL. If false, messages go through PostgreSQL, and every service gets DATABASE_URL.
  enabled: true
  # Needs <SERVICE>_AMQP_URL for every service. If false, services use AMQP_URL.
  serviceLogins: true
redis:
  # Needs REDIS_URL. Without Redis, several products pods do not cache the catalogue.
  enabled: false

# Other variables from docs/reference/configuration.md. With an ingress, SHOP_URL defaults to its https URL.
# BACKUP_TO adds a pod that makes scheduled backups. Its node needs free space of twice a backup's size.
settings: {}

# Each service also accepts `resources`, merged over the defaults below, and `imageTag`, to upgrade in stages.
# `maxReplicas` applies only with KEDA.
services:
  gateway: {replicas: 2, maxReplicas: 4}
  users: {replicas: 2, maxReplicas: 4}
  products:
    replicas: 2
    maxReplicas: 4
    # Decoding the largest accepted photo needs about 700 MB.
    resources: {limits: {memory: 1Gi}}
  cart: {replicas: 2, maxReplicas: 4}
  orders: {replicas: 2, maxReplicas: 4}
  payments: {replicas: 2, maxReplicas: 4}
  # Analytics has one writer at a time, so more replicas do not make it faster.
  analytics: {replicas: 1, maxReplicas: 1}

resources:
  requests: {cpu: 250m, memory: 128Mi}
  limits: {memory: 512Mi}

# For every pod. Use volumes for certificate authorities and MAIL_TEMPLATES. They must exist before the installation.
volumes: []
volumeMounts: []
podAnnotations: {}
nodeSelector: {}
tolerations: []

migration:
  # Also raise helm's --timeout for a long migration.
  deadlineSeconds: 1800

# Arguments of an admin command, such as [users, setup-link]. Only for `helm template --show-only templates/command.yaml`.
command: []

ingress:
  enabled: false
  className: ""
  host: ""
  # A TLS Secret for the host. Leave it empty if the controller has the certificate.
  tlsSecretName: ""
  annotations: {}

networkPolicy:
  enabled: true
  # Peers that may call the gateway, such as the ingress controller. If empty, everybody may.
  gatewayFrom: []
  # Peers that scrape metrics. They can reach each service's whole API, which is on the same port.
  monitoringFrom: []
  # Egress rules for PostgreSQL, RabbitMQ, Redis and a trace collector. If empty, egress is not restricted.
  serverEgress: []
  # Further egress, for email, payment providers, VIES, imports, webhooks, apps, alerts and object storage.
  internetEgress:
    - to:
        - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]}
        - ipBlock: {cidr: "2000::/3"}

# Scales each service between `replicas` and `maxReplicas`.
keda:
  enabled: false
  # Target CPU use, in percent of the request.
  cpuUtilization: 80
  # If set, consumers also scale on their backlog. This Prometheus must scrape the pods, with a `namespace` label.
  prometheusUrl: ""
  messagesPerReplica: 500

monitoring:
  # These two need the Prometheus operator.
  podMonitor: false
  prometheusRule: false
  # The labels by which your Prometheus selects them.
  labels: {}
  # A ConfigMap for Grafana's dashboard sidecar.
  dashboard: false
