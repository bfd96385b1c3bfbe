# Prometheus alerting rules. docs/operators/operations.md says how to respond to each.
groups:
  - name: prost
    rules:
      # A service that is down exports no metrics, which silences every other alert about it. Each service exports
      # these series from startup, whether it runs in its own process or shares one.
      - alert: ProstServiceGone
        expr: >-
          absent(outbox_pending_events{service="users"}) or absent(outbox_pending_events{service="products"})
          or absent(outbox_pending_events{service="cart"}) or absent(outbox_pending_events{service="orders"})
          or absent(outbox_pending_events{service="payments"}) or absent(outbox_pending_events{service="analytics"})
          or absent(http_request_duration_seconds_count{service="gateway"})
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "No metrics from {{ $labels.service }}"
          action: "Check that it is running; its last log line gives the cause if not. Its messages wait in its queues"
      - alert: ProstSagaStuck
        expr: max(sagas_open{status="STUCK"}) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} orders are stuck: a compensation is not acknowledged"
          action: "Find the cause with `prost saga list --status stuck` and `prost saga show`, fix it, then run `prost saga retry`"
      - alert: ProstSagasSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(saga_duration_seconds_bucket{outcome="CONFIRMED"}[10m]))) > 30
        for: 10m
        labels: {severity: warn}
        annotations:
          summary: "The p99 time to confirm an order is {{ $value | humanizeDuration }}"
          action: "Check for a long queue with `prost dlq list --queues`, and for a slow provider in payments_provider_seconds"
      - alert: ProstOutboxOld
        expr: max by (service) (outbox_oldest_age_seconds) > 60
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The oldest unpublished event of {{ $labels.service }} has waited {{ $value | humanizeDuration }}"
          action: "`prost outbox status` shows the cause; usually the broker is unreachable"
      - alert: ProstOutboxFailed
        expr: max by (service) (outbox_failed_events) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} events of {{ $labels.service }} failed to publish"
          action: "`prost outbox list --status failed`, then retry or discard them"
      - alert: ProstDeadLetters
        expr: max by (queue) (queue_dead_letters) > 0
        labels: {severity: warn}
        annotations:
          summary: "{{ $value }} dead letters in {{ $labels.queue }}"
          action: "Run `prost dlq list`, fix the code or data, then run `prost dlq replay`"
      - alert: ProstQueueLong
        expr: max by (queue) (queue_ready_messages) > 10000
        for: 10m
        labels: {severity: warn}
        annotations:
          summary: "{{ $value }} messages are waiting in {{ $labels.queue }}"
          action: "Check that its service is running, and whether its batches are slow (consumer_batch_seconds)"
      - alert: ProstBooksDiffer
        expr: max by (kind) (reconciliation_differences) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} orders do not match their payments: {{ $labels.kind }}"
          action: "The order ids are in the log (ERROR, `contradict each other`); `prost saga show ID` shows what happened"
      - alert: ProstRefundsUnsettled
        expr: max(sale_checks_oldest_age_seconds) > 3600
        labels: {severity: warn}
        annotations:
          summary: "An order has waited {{ $value | humanizeDuration }} for a refund or restock"
          action: "Check that payments and products run the same release as orders, and look for dead letters. The log names the order"
      - alert: ProstInvoicesLate
        expr: max(invoices_oldest_due_seconds) > 600
        labels: {severity: warn}
        annotations:
          summary: "An order has waited {{ $value | humanizeDuration }} for an invoice or credit note"
          action: "Check that orders can reach cart for the shop settings. Otherwise the log names the order (ERROR, `cannot issue`)"
      - alert: ProstPaymentsOpen
        expr: max(payments_oldest_open_age_seconds) > 300
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A payment has been open for {{ $value | humanizeDuration }}"
          action: "Check that the provider responds. payments_open{state=\"unknown\"} counts lost responses"
      - alert: ProstRefundFailed
        expr: increase(refunds_failed_total[1h]) > 0
        labels: {severity: warn}
        annotations:
          summary: "A refund failed: the customer has not been repaid"
          action: "The order is in the log (ERROR, `refused a refund`); repay the customer another way, then record that refund"
      - alert: ProstRefundStalled
        expr: max(refunds_stalled) > 0
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "The provider has not confirmed {{ $value }} refunds"
          action: "The orders are in the log (ERROR, `a refund is stalled`); check the provider's dashboard, then resend or abandon each in the console"
      - alert: ProstDisputeOpen
        expr: max(disputes_open) > 0
        labels: {severity: warn}
        annotations:
          summary: "{{ $value }} payments are disputed"
          action: "Respond in Stripe's dashboard before the deadline; the console flags the orders"
      - alert: ProstPaymentsMisconfigured
        expr: increase(payments_configuration_errors_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "Stripe or PayPal rejects the shop's account or keys"
          action: "The payments log has the cause (ERROR, `Stripe rejected` or `PayPal rejected`)"
      - alert: ProstRefundOpen
        expr: max(refunds_oldest_open_age_seconds) > 86400
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "A refund has been open for {{ $value | humanizeDuration }}"
          action: "The provider's response is in the log; with Stripe, the usual cause is an insufficient account balance"
      - alert: ProstLettersWait
        expr: max by (service) (mails_oldest_age_seconds) > 1800
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "The oldest pending email of {{ $labels.service }} has waited {{ $value | humanizeDuration }}"
          action: "`prost mail list --status pending` shows the cause; usually the mail server is unreachable or rejects the login"
      - alert: ProstSenderRejected
        expr: sum by (service) (increase(mails_sender_rejections_total[1h])) > 0
        labels: {severity: warn}
        annotations:
          summary: "The mail server rejects the login, sender or relay rights of {{ $labels.service }}"
          action: "`prost mail list --status pending` shows the reply; correct SMTP_URL, MAIL_FROM or the provider's settings within a day"
      - alert: ProstLettersRefused
        expr: >-
          sum by (service) (increase(mails_total{outcome="refused"}[1h])) > 3
          unless sum by (service) (increase(mails_total{outcome="sent"}[1h])) >= sum by (service) (increase(mails_total{outcome="refused"}[1h]))
        labels: {severity: warn}
        annotations:
          summary: "The mail server rejects most emails of {{ $labels.service }}"
          action: "`prost mail list --status failed` shows the cause; fix it, then run `prost mail retry --all`"
      - alert: ProstErrors
        expr: >-
          sum by (service) (rate(http_request_duration_seconds_count{status=~"5.."}[5m]))
          / sum by (service) (rate(http_request_duration_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.service }} fail"
          action: "The log has each failure with its cause and correlation id (ERROR, `request failed`)"
      - alert: ProstPoolExhausted
        expr: max by (pool) (database_pool_waiting) > 0 and max by (pool) (database_pool_connections) >= max by (pool) (database_pool_max)
        for: 2m
        labels: {severity: warn}
        annotations:
          summary: "{{ $value }} callers are waiting for a connection from pool {{ $labels.pool }}"
          action: "Look for a slow statement or a pool that is too small: see DATABASE_POOL_MAX and `prost doctor`"
      - alert: ProstRevocationsOld
        expr: time() - min(token_revocations_updated_seconds) > 120
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "A process last read the token revocations {{ $value | humanizeDuration }} ago"
          action: "Check that every service can reach USERS_URL. Until then, that process rejects admins and misses new revocations"
      - alert: ProstWebhooksLate
        expr: max(webhook_oldest_pending_seconds) > 900 and max(webhook_deliveries_pending) > max(webhook_deliveries_pending offset 15m)
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "The webhook backlog grows, and its oldest delivery has waited {{ $value | humanizeDuration }}"
          action: "The delivery log in the console shows the cause. Repair the receiver, or disable its webhook"
      - alert: ProstWebhooksFailed
        expr: sum(increase(webhook_attempts_total{outcome="failed"}[1h])) > 0
        labels: {severity: warn}
        annotations:
          summary: "Webhook deliveries have used up their retries"
          action: "Repair the receiver, then replay its failed deliveries in the console within 30 days of their events"
