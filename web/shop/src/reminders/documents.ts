import { graphql } from '@/graphql/tada'

export const SetCheckoutReminderMutation = graphql(`
  mutation SetCheckoutReminder($input: SetCheckoutReminderInput!) {
    setCheckoutReminder(input: $input) {
      accepted
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RecoverCartMutation = graphql(`
  mutation RecoverCart($input: RecoverCartInput!) {
    recoverCart(input: $input) {
      isComplete
      cart {
        id
        countryCode
        total {
          amount
          currencyCode
        }
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RequestStockNotificationMutation = graphql(`
  mutation RequestStockNotification($input: RequestStockNotificationInput!) {
    requestStockNotification(input: $input) {
      needsConfirmation
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const ConfirmStockNotificationMutation = graphql(`
  mutation ConfirmStockNotification($input: ConfirmStockNotificationInput!) {
    confirmStockNotification(input: $input) {
      accepted
      userErrors {
        code
        field
        message
      }
    }
  }
`)
