import { graphql } from '@/graphql/tada'

export const SettingsFields = graphql(`
  fragment SettingsFields on Shop @_unmask {
    id
    revision
    name
    currency
    languages
    locale
    timeZone
    withdrawalForm
    reverseCharge
    maxOpenOrders
    minimumOrderValue {
      amount
    }
    lowStockThreshold
    reminders {
      abandonedCheckout
      delayMinutes
      backInStock
    }
    backorderDays
    notificationEmails
    seller {
      company
      line1
      line2
      city
      regionCode
      postalCode
      countryCode
      email
      phone
      vatId
      registration
    }
    home {
      text
    }
    tracking { googleAnalyticsId googleAdsId metaPixelId plausibleDomain }
    filters { limitTags tags hidden }
    passwordPage {
      enabled
      password
      message
    }
    bankTransfer {
      enabled
      days
      instructions
    }
    cashOnDelivery {
      enabled
      countryCodes
      maxTotal { ...MoneyFields }
    }
    payAtPickup
    stripeDashboardMethods
    chargeAtShipping
    invoices {
      timing
      invoicePrefix
      creditNotePrefix
      footer
      active
      missingSellerFields
    }
    reviews { enabled invite invitationDays }
    returns {
      days
      instructions
    }
  }
`)

export const SettingsQuery = graphql(
  `
    query Settings {
      shop {
        ...SettingsFields
      }
    }
  `,
  [SettingsFields],
)

export const SaveSettingsMutation = graphql(
  `
    mutation SaveSettings($input: UpdateShopInput!) {
      updateShop(input: $input) {
        shop {
          ...SettingsFields
        }
        warnings
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [SettingsFields],
)
