import { graphql } from '@/graphql/tada'

export const SetCheckoutReminderMutation = graphql(`
  mutation SetCheckoutReminder($input: SetCheckoutReminderInput!) {
    setCheckoutReminder(input: $input) {
      accepted
      userErrors { ...UserErrorFields }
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
        total { ...MoneyFields }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RequestStockNotificationMutation = graphql(`
  mutation RequestStockNotification($input: RequestStockNotificationInput!) {
    requestStockNotification(input: $input) {
      needsConfirmation
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConfirmStockNotificationMutation = graphql(`
  mutation ConfirmStockNotification($input: ConfirmStockNotificationInput!) {
    confirmStockNotification(input: $input) {
      accepted
      userErrors { ...UserErrorFields }
    }
  }
`)
