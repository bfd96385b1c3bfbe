# Runs each Prost service in its own container, with PostgreSQL, RabbitMQ and Redis.
#
#   sh deploy/make-env > deploy/.env
#   docker compose -f deploy/compose.yaml up --build --detach
#   docker compose -f deploy/compose.yaml up cart               one service and its dependencies
#
# Only the gateway publishes a port on the host. Each service has its own database and broker login, limited to the
# permissions it needs; only `migrate` and `backup` have the owner's. Any setting from docs/reference/configuration.md can be set
# in deploy/.env. The runbook is docs/operators/operations.md.

name: prost

x-prost: &prost
  image: prost:${PROST_TAG:-local}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: &logging
    driver: json-file
    options: {max-size: 10m, max-file: "5"}

x-service: &service
  <<: *prost
  networks: [inside]
  restart: unless-stopped
  # A service drains for at most 40 s: it finishes requests and messages in flight, and empties its outbox.
  stop_grace_period: 50s
  deploy:
    resources:
      limits: {cpus: "2", memory: 512M, pids: 256}
      reservations: {memory: 64M}

x-healthcheck: &healthcheck
  interval: 5s
  timeout: 5s
  retries: 12
  start_period: 60s

# Shop settings: a name without a value takes it from deploy/.env, or stays unset. Every service gets all of them,
# because some must match across services. The only secret among them is the trace collector's key.
x-settings: &settings {
  DATABASE_POOL_MAX, DATABASE_POOL_WARM, DATABASE_POOL_LIFETIME_S, DATABASE_POOL_IDLE_S,
  USERS_DATABASE_POOL_MAX, USERS_DATABASE_POOL_WARM,
  USERS_DATABASE_POOL_LIFETIME_S, USERS_DATABASE_POOL_IDLE_S,
  PRODUCTS_DATABASE_POOL_MAX, PRODUCTS_DATABASE_POOL_WARM,
  PRODUCTS_DATABASE_POOL_LIFETIME_S, PRODUCTS_DATABASE_POOL_IDLE_S,
  CART_DATABASE_POOL_MAX, CART_DATABASE_POOL_WARM,
  CART_DATABASE_POOL_LIFETIME_S, CART_DATABASE_POOL_IDLE_S,
  ORDERS_DATABASE_POOL_MAX, ORDERS_DATABASE_POOL_WARM,
  ORDERS_DATABASE_POOL_LIFETIME_S, ORDERS_DATABASE_POOL_IDLE_S,
  PAYMENTS_DATABASE_POOL_MAX, PAYMENTS_DATABASE_POOL_WARM,
  PAYMENTS_DATABASE_POOL_LIFETIME_S, PAYMENTS_DATABASE_POOL_IDLE_S,
  ANALYTICS_DATABASE_POOL_MAX, ANALYTICS_DATABASE_POOL_WARM,
  ANALYTICS_DATABASE_POOL_LIFETIME_S, ANALYTICS_DATABASE_POOL_IDLE_S,
  GATEWAY_DATABASE_POOL_MAX, GATEWAY_DATABASE_POOL_WARM,
  GATEWAY_DATABASE_POOL_LIFETIME_S, GATEWAY_DATABASE_POOL_IDLE_S,
  TRUSTED_PROXIES, CORS_ALLOWED_ORIGINS, RATE_LIMIT_PER_ADDRESS, REQUEST_TIMEOUT_S, REQUEST_BODY_BYTES, DEMO,
  BCRYPT_COST, BCRYPT_THREADS, BCRYPT_QUEUE, BCRYPT_WAIT_S, LOGIN_FAILURES, LOGIN_WINDOW_S, REFRESH_TOKEN_DAYS,
  LOGIN_ALLOW_PRIVATE,
  GUESTS_KEPT_DAYS, GUESTS_PER_NETWORK, GUESTS_WINDOW_S,
  PRODUCTS_HOLD_S, PRODUCTS_HOLD_GRACE_S, PRODUCTS_SWEEP_S, PRODUCTS_PICTURE_GRACE_S, PRODUCTS_IMAGE_HOSTS,
  PRODUCTS_EVENT_VERSION,
  MAIL_FROM, MAIL_TEMPLATES, CONSOLE_CONNECTIONS, PROBLEMS_CHECK_S, PROBLEMS_DISK_MIN_MB,
  CART_ABANDONED_AFTER_S, CART_SWEEP_S, CART_CHECKOUT_OVERDUE_S, CART_CURRENCY,
  CART_WRONG_CODES, CART_WRONG_CODES_WINDOW_S,
  ORDERS_RESERVATION_DEADLINE_S, ORDERS_PAYMENT_DEADLINE_S, ORDERS_UNDO_PATIENCE_S, ORDERS_UNDO_PATIENCE_MAX_S,
  ORDERS_WATCH_INTERVAL_S, ORDERS_RECONCILE_INTERVAL_S, ORDERS_DECLINES_PER_NETWORK, ORDERS_DECLINES_WINDOW_S,
  PAYMENTS_CONCURRENCY, PAYMENTS_CALL_TIMEOUT_S, PAYMENTS_LEASE_S, PAYMENTS_SWEEP_S,
  ANALYTICS_ABANDONED_AFTER_S, WEBHOOKS_ALLOW_PRIVATE, WEBHOOKS_MAX,
  EVENTS_KEPT_DAYS, IDEMPOTENCY_RECORDS_KEPT_DAYS, IDEMPOTENCY_KEYS_KEPT_H, OPERATOR_ACTS_KEPT_DAYS,
  ORDERS_KEPT_DAYS, ORDERS_ADDRESSES_KEPT_DAYS, CART_KEPT_DAYS,
  GRAPHQL_MAX_DEPTH, GRAPHQL_MAX_ALIASES, GRAPHQL_MAX_TOKENS, GRAPHQL_MAX_COMPLEXITY,
  GRAPHQL_MAX_COST, GRAPHQL_MAX_RESPONSE_BYTES,
  WEBSOCKET_MAX_CONNECTIONS, WEBSOCKET_MAX_OPERATIONS,
  RUST_LOG,
  OTEL_EXPORTER_OTLP_ENDPOINT, OTEL_EXPORTER_OTLP_PROTOCOL, OTEL_EXPORTER_OTLP_HEADERS, OTEL_EXPORTER_OTLP_TIMEOUT,
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT, OTEL_EXPORTER_OTLP_TRACES_PROTOCOL, OTEL_EXPORTER_OTLP_TRACES_HEADERS,
  OTEL_EXPORTER_OTLP_TRACES_TIMEOUT, OTEL_SDK_DISABLED, OTEL_TRACES_EXPORTER,
  OTEL_TRACES_SAMPLER, OTEL_TRACES_SAMPLER_ARG, OTEL_SERVICE_NAME, OTEL_RESOURCE_ATTRIBUTES,
  OTEL_BSP_MAX_QUEUE_SIZE, OTEL_BSP_SCHEDULE_DELAY,
}

x-common: &common
  <<: *settings
  HOST: 0.0.0.0
  LOG_FORMAT: json
  JWT_SECRET: ${JWT_SECRET:?is missing in deploy/.env, see deploy/.env.example}
  JWT_SECRET_PREVIOUS: ${JWT_SECRET_PREVIOUS:-}

# The key of stored secrets, for the containers that read them.
x-secrets-key: &secrets-key {SECRETS_KEY, SECRETS_KEY_PREVIOUS}

# Object storage, for the containers that handle images or backups.
x-storage: &storage {IMAGES_TO, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_REGION, AWS_ENDPOINT_URL}

# Service addresses.
x-urls:
  products: &products-url http://products:8081
  orders: &orders-url http://orders:8084
  cart: &cart-url http://cart:8082
  payments: &payments-url http://payments:8085
  users: &users-url http://users:8083

x-needs: &needs
  migrate: {condition: service_completed_successfully}
  postgres: {condition: service_healthy}
  rabbitmq: {condition: service_healthy}

# Credentials for setting up and administering the databases and the broker of all services.
x-administrator: &administrator
  DATABASE_URL: postgres://prost_admin:${POSTGRES_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  USERS_DATABASE_URL: &users-database postgres://prost_users:${USERS_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  PRODUCTS_DATABASE_URL: &products-database postgres://prost_products:${PRODUCTS_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  CART_DATABASE_URL: &cart-database postgres://prost_cart:${CART_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  ORDERS_DATABASE_URL: &orders-database postgres://prost_orders:${ORDERS_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  PAYMENTS_DATABASE_URL: &payments-database postgres://prost_payments:${PAYMENTS_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/prost
  ANALYTICS_DATABASE_URL: &analytics-database postgres://prost_analytics:${ANALYTICS_DB_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@postgres:5432/analytics
  AMQP_URL: amqp://prost_admin:${RABBITMQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  USERS_AMQP_URL: &users-broker amqp://prost_users:${USERS_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  PRODUCTS_AMQP_URL: &products-broker amqp://prost_products:${PRODUCTS_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  CART_AMQP_URL: &cart-broker amqp://prost_cart:${CART_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  ORDERS_AMQP_URL: &orders-broker amqp://prost_orders:${ORDERS_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  PAYMENTS_AMQP_URL: &payments-broker amqp://prost_payments:${PAYMENTS_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  ANALYTICS_AMQP_URL: &analytics-broker amqp://prost_analytics:${ANALYTICS_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost
  GATEWAY_AMQP_URL: &gateway-broker amqp://prost_gateway:${GATEWAY_MQ_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@rabbitmq:5672/prost

services:
  postgres:
    image: postgres:18
    container_name: prost-postgres
    # Keeps row contents and statement parameters out of the log, because they contain customers' addresses.
    command: [postgres, -c, max_connections=300, -c, shared_buffers=256MB, -c, log_min_duration_statement=1000,
              -c, log_error_verbosity=terse, -c, log_parameter_max_length=0, -c, autovacuum_naptime=10s]
    environment:
      POSTGRES_USER: prost_admin
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}
      POSTGRES_DB: prost
    networks: [inside]
    volumes: ["postgres:/var/lib/postgresql"]
    shm_size: 256M
    restart: unless-stopped
    # Fast shutdown: closes sessions, then flushes buffers to disk.
    stop_signal: SIGINT
    stop_grace_period: 60s
    healthcheck:
      <<: *healthcheck
      # Checks over TCP, because a temporary server without TCP runs while the cluster is initialised.
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1, --username=prost_admin, --dbname=prost]
    deploy:
      resources:
        limits: {memory: 2G, pids: 512}
    logging: *logging

  # Generates RabbitMQ's users, permissions and virtual host from the code and the passwords in .env.
  definitions:
    <<: *prost
    # The image is built only here: every service uses it and waits for this container, and nine concurrent builds
    # would interfere with each other.
    build: {context: .., dockerfile: deploy/Dockerfile}
    command: [broker, definitions, --output, /definitions/definitions.json]
    environment: *administrator
    volumes: ["definitions:/definitions"]
    network_mode: none
    restart: "no"

  rabbitmq:
    # Pinned to a minor version, because RabbitMQ's data cannot skip one in an upgrade. The tests run on 3.10.
    image: rabbitmq:4.2
    hostname: rabbitmq # the node's data is tied to its hostname
    # Also applies to `exec`. If root ran a RabbitMQ command first, the broker could not read its .erlang.cookie.
    user: rabbitmq
    networks: [inside]
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - definitions:/definitions:ro
      - ./rabbitmq.conf:/etc/rabbitmq/conf.d/20-prost.conf:ro
    restart: unless-stopped
    stop_grace_period: 60s
    depends_on:
      definitions: {condition: service_completed_successfully}
    healthcheck:
      <<: *healthcheck
      # rabbitmq-diagnostics would start an Erlang VM each time, which takes seconds of CPU.
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/5672"]
      start_period: 120s
    deploy:
      resources:
        limits: {memory: 1G, pids: 1024}
    logging: *logging

  redis:
    image: redis:8
    # The password is passed on stdin, because any process on the host can read command-line arguments.
    command:
      - sh
      - -c
      - |
        exec redis-server - --save "" --appendonly no --maxmemory 128mb --maxmemory-policy allkeys-lru <<CONF
        requirepass $$REDIS_PASSWORD
        CONF
    environment:
      REDIS_PASSWORD: ${REDIS_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}
    networks: [inside]
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    user: redis
    healthcheck:
      <<: *healthcheck
      test: [CMD-SHELL, 'REDISCLI_AUTH="$$REDIS_PASSWORD" redis-cli ping | grep -q PONG']
    deploy:
      resources:
        limits: {memory: 256M, pids: 64}
    logging: *logging

  # Creates missing tables, roles with their passwords, and queues. Admin commands also run in this container.
  migrate:
    <<: *prost
    command: [migrate, up]
    # Backups, restores and image moves reach object storage, and need room for temporary files.
    networks: [inside, outside]
    volumes: &backup-volumes ["backups:/var/backups/prost", "scratch:/tmp"]
    # Needed because `seed` and lookups by email address run the code of the users service.
    environment: &admin-environment
      <<: [*administrator, *common, *secrets-key, *storage]
      GATEWAY_URL: http://gateway:8080 # for the problems that `doctor` lists
      SHOP_URL:
      BACKEND_URL:
      BACKUP_TO: ${BACKUP_TO:-}
      BACKUP_EVERY_S:
      BACKUP_KEEP:
      BACKUP_AGE_RECIPIENT:
      # Passed on so that it is refused, and not ignored.
      BACKUP_CONTINUOUS:
    restart: "no"
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  # Makes the scheduled backups. It has one container if BACKUP_TO is set, and otherwise none.
  backup:
    <<: *service
    command: [backup, --schedule]
    scale: 0${BACKUP_TO:+1}
    environment: *admin-environment
    networks: [inside, outside]
    volumes: *backup-volumes
    depends_on: *needs

  users:
    <<: *service
    command: [serve, users]
    scale: ${USERS_REPLICAS:-1}
    environment:
      <<: [*common, *secrets-key]
      USERS_DATABASE_URL: *users-database
      USERS_AMQP_URL: *users-broker
      CART_URL: *cart-url
      ALERT_URL:
      # The container's root is on the disk that also holds Docker's volumes.
      PROBLEMS_DISK_PATH: ${PROBLEMS_DISK_PATH:-/}
      # Set this to send emails. This service and orders must be able to reach the mail server.
      SMTP_URL:
      SHOP_URL:
      BACKEND_URL:
    networks: [inside, outside]
    depends_on: *needs
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, users]}

  products:
    <<: *service
    command: [serve, products]
    scale: ${PRODUCTS_REPLICAS:-1}
    environment:
      <<: [*common, *storage]
      PRODUCTS_DATABASE_URL: *products-database
      PRODUCTS_AMQP_URL: *products-broker
      CART_URL: *cart-url
      ORDERS_URL: *orders-url
      PAYMENTS_URL: *payments-url
      USERS_URL: *users-url
      REDIS_URL: redis://:${REDIS_PASSWORD:?is missing in deploy/.env, see deploy/.env.example}@redis:6379/
    # Downloads the images of imports, and reads WooCommerce shops.
    networks: [inside, outside]
    deploy:
      resources:
        # Decoding the largest accepted photo needs about 700 MB.
        limits: {cpus: "2", memory: 1G, pids: 256}
        reservations: {memory: 64M}
    depends_on:
      <<: *needs
      redis: {condition: service_healthy}
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, products]}

  # Calls products for items that are not yet in its read model of the catalogue.
  cart:
    <<: *service
    command: [serve, cart]
    scale: ${CART_REPLICAS:-1}
    environment:
      <<: [*common, *secrets-key]
      CART_DATABASE_URL: *cart-database
      CART_AMQP_URL: *cart-broker
      USERS_URL: *users-url
      PRODUCTS_URL: *products-url
      # Only for a cart process of 0.5.0, during an upgrade or a rollback.
      ORDERS_URL: *orders-url
      CART_VIES_URL:
    # Checks VAT IDs with VIES, and calls apps.
    networks: [inside, outside]
    depends_on:
      <<: *needs
      products: {condition: service_healthy}
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, cart]}

  # Calls cart at checkout, reconciles its orders with payments, and reads the logo for invoices from products.
  orders:
    <<: *service
    command: [serve, orders]
    scale: ${ORDERS_REPLICAS:-1}
    environment:
      <<: [*common, *secrets-key]
      ORDERS_DATABASE_URL: *orders-database
      ORDERS_AMQP_URL: *orders-broker
      CART_URL: *cart-url
      PAYMENTS_URL: *payments-url
      PRODUCTS_URL: *products-url
      USERS_URL: *users-url
      SMTP_URL:
      SHOP_URL:
      BACKEND_URL:
    networks: [inside, outside]
    depends_on:
      <<: *needs
      cart: {condition: service_healthy}
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, orders]}

  payments:
    <<: *service
    command: [serve, payments]
    scale: ${PAYMENTS_REPLICAS:-1}
    environment:
      <<: [*common, *secrets-key]
      PAYMENTS_DATABASE_URL: *payments-database
      PAYMENTS_AMQP_URL: *payments-broker
      CART_URL: *cart-url
      USERS_URL: *users-url
      # Set this to take payments with Stripe. Only this service needs to reach Stripe.
      STRIPE_SECRET_KEY:
      STRIPE_WEBHOOK_SECRET:
      STRIPE_API_BASE:
      # Set these to offer PayPal.
      PAYPAL_CLIENT_ID:
      PAYPAL_CLIENT_SECRET:
      PAYPAL_MODE:
      PAYPAL_WEBHOOK_ID:
      PAYPAL_API_BASE:
      # Payment pages return shoppers to this URL.
      SHOP_URL:
      BACKEND_URL:
    networks: [inside, outside]
    depends_on: *needs
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, payments]}

  analytics:
    <<: *service
    command: [serve, analytics]
    environment:
      <<: [*common, *secrets-key]
      ANALYTICS_DATABASE_URL: *analytics-database
      ANALYTICS_AMQP_URL: *analytics-broker
      CART_URL: *cart-url
      USERS_URL: *users-url
      PRODUCTS_URL: *products-url
      ORDERS_URL: *orders-url
    # Sends webhooks.
    networks: [inside, outside]
    depends_on: *needs
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, analytics]}

  # The only public entry point. It has no database.
  gateway:
    <<: *service
    command: [serve, gateway]
    environment:
      <<: *common
      GATEWAY_AMQP_URL: *gateway-broker
      USERS_URL: *users-url
      PRODUCTS_URL: *products-url
      CART_URL: *cart-url
      ORDERS_URL: *orders-url
      PAYMENTS_URL: *payments-url
      ANALYTICS_URL: http://analytics:8086
      # Must match `ports`: while only the host can connect, its X-Forwarded-For is trusted.
      CONTAINER_PUBLISHED_AT: ${PUBLISH:-127.0.0.1:8080}
      ALERT_URL:
      # The start of canonical URLs, and of the links in the sitemap and the product feed.
      SHOP_URL:
      BACKEND_URL:
    networks: [inside, outside]
    ports: ["${PUBLISH:-127.0.0.1:8080}:8080"]
    depends_on:
      rabbitmq: {condition: service_healthy}
      users: {condition: service_healthy}
      products: {condition: service_healthy}
      cart: {condition: service_healthy}
      orders: {condition: service_healthy}
      payments: {condition: service_healthy}
      analytics: {condition: service_healthy}
    healthcheck: {<<: *healthcheck, test: [CMD, /usr/local/bin/prost, probe, gateway]}

networks:
  inside: {internal: true}
  outside: {}

volumes:
  postgres: {}
  rabbitmq: {}
  definitions: {}
  backups: {}
  scratch: {}
