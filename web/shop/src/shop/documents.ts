import { graphql } from '@/graphql/tada'

/** The public settings. `load.ts` sends this query's text before the GraphQL client has loaded. */
export const ShopQuery = graphql(`
  query Shop {
    shop {
      name
      live
      demo
      logoUrl
      accentColor
      currency
      languages
      locale
      timeZone
      withdrawalForm
      reviews { enabled }
      reverseCharge
      sameNetPrices
      maxOpenOrders
      lowStockThreshold
      reminders {
        abandonedCheckout
        backInStock
      }
      seller {
        formatted
        countryCode
        email
        phone
        vatId
        registration
      }
      theme {
        fonts
        corners
        announcement
        announcementUrl
        spacing
        header
        buttons
        cards
        hero
        listLayout
        productLayout
        darkMode
        headingFontUrl
        textFontUrl
        boldFontUrl
        colors { background text accent }
        darkColors { background text accent }
      }
      filters {
        limitTags
        tags
        hidden
      }
      bankTransfer {
        enabled
        days
      }
    }
  }
`)

export const SellingQuery = graphql(`
  query Selling {
    paymentOptions {
      testMode
    }
    markets {
      countryCode
      currencyCode
      currencyCodes
    }
  }
`)
