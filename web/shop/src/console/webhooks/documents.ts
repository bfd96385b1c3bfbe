import { graphql } from '@/graphql/tada'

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

export const CreateWebhookMutation = graphql(`
  mutation CreateWebhook($input: CreateWebhookInput!) {
    createWebhook(input: $input) {
      webhook {
        id
      }
      secret
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateWebhookMutation = graphql(
  `
    mutation UpdateWebhook($input: UpdateWebhookInput!) {
      updateWebhook(input: $input) {
        webhook {
          ...WebhookFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [WebhookFields],
)

export const DeleteWebhookMutation = graphql(`
  mutation DeleteWebhook($input: DeleteWebhookInput!) {
    deleteWebhook(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RotateWebhookSecretMutation = graphql(
  `
    mutation RotateWebhookSecret($input: RotateWebhookSecretInput!) {
      rotateWebhookSecret(input: $input) {
        webhook {
          ...WebhookFields
        }
        secret
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [WebhookFields],
)

export const TestWebhookMutation = graphql(
  `
    mutation TestWebhook($input: TestWebhookInput!) {
      testWebhook(input: $input) {
        delivery {
          ...WebhookDeliveryFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [DeliveryFields],
)

export const ReplayWebhookDeliveryMutation = graphql(`
  mutation ReplayWebhookDelivery($input: ReplayWebhookDeliveryInput!) {
    replayWebhookDelivery(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ReplayFailedWebhookDeliveriesMutation = graphql(`
  mutation ReplayFailedWebhookDeliveries($input: ReplayFailedWebhookDeliveriesInput!) {
    replayFailedWebhookDeliveries(input: $input) {
      count
      userErrors { ...UserErrorFields }
    }
  }
`)
