import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const WebhookFields = graphql(`
  fragment WebhookFields on Webhook @_unmask {
    id
    url
    description
    events
    enabled
    disabledReason
    createdAt
    previousSecretExpiresAt
    pendingCount
    failedCount
    lastSuccessAt
  }
`)

export const DeliveryFields = graphql(`
  fragment WebhookDeliveryFields on WebhookDelivery @_unmask {
    id
    messageId
    eventType
    status
    createdAt
    nextAttemptAt
    waitingReason
    payload
    attempts {
      at
      statusCode
      durationMs
      error
      responseBody
    }
  }
`)

export const WebhooksQuery = graphql(
  `
    query Webhooks {
      webhooks {
        ...WebhookFields
      }
    }
  `,
  [WebhookFields],
)

export const WebhookQuery = graphql(
  `
    query Webhook($id: ID!) {
      webhook(id: $id) {
        ...WebhookFields
      }
    }
  `,
  [WebhookFields],
)

export const EventTypesQuery = graphql(`
  query WebhookEventTypes {
    webhookEventTypes {
      name
      description
      permission
    }
  }
`)

export const DeliveriesQuery = graphql(
  `
    query WebhookDeliveries($webhookId: ID!, $status: WebhookDeliveryStatus, $first: Int!, $after: String) {
      webhookDeliveries(webhookId: $webhookId, status: $status, first: $first, after: $after) {
        edges {
          node {
            ...WebhookDeliveryFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [DeliveryFields],
)

export const DeliveryQuery = graphql(
  `
    query WebhookDelivery($id: ID!) {
      webhookDelivery(id: $id) {
        ...WebhookDeliveryFields
      }
    }
  `,
  [DeliveryFields],
)

export const CreateWebhookMutation = mutation('createWebhook', 'webhook { id } secret')

export const UpdateWebhookMutation = mutation('updateWebhook', 'webhook { ...WebhookFields }', [WebhookFields])

export const DeleteWebhookMutation = mutation('deleteWebhook')

export const RotateWebhookSecretMutation = mutation('rotateWebhookSecret', 'webhook { ...WebhookFields } secret', [WebhookFields])

export const TestWebhookMutation = mutation('testWebhook', 'delivery { ...WebhookDeliveryFields }', [DeliveryFields])

export const ReplayWebhookDeliveryMutation = mutation('replayWebhookDelivery')

export const ReplayFailedWebhookDeliveriesMutation = mutation('replayFailedWebhookDeliveries', 'count')
