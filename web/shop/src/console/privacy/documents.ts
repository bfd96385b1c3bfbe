import { graphql } from '@/graphql/tada'

export const RetentionQuery = graphql(`
  query Retention {
    shop {
      id
      revision
      retentionDays
    }
    retention {
      isConfirmed
      guestDays
      addressDays
    }
  }
`)

export const SaveRetentionMutation = graphql(`
  mutation SaveRetention($input: UpdateShopInput!) {
    updateShop(input: $input) {
      shop {
        id
        revision
        retentionDays
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
