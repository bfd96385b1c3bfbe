import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const SetupQuery = graphql(`
  query Setup {
    setup {
      steps {
        kind
        done
      }
      backups
      warnings {
        code
        message
        items
      }
      stripe {
        liveKey
        webhookSecret
        shopUrl
      }
      paypal {
        live
        webhookId
        shopUrl
      }
      remoteImages
      hasDemoData
      callerIsDemo
      needsOwnAdmin
    }
  }
`)

export const OpenTestOrdersQuery = graphql(`
  query OpenTestOrders($after: String) {
    orders(first: 100, after: $after, status: CONFIRMED, test: true) {
      edges {
        node {
          id
          cancellable
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const CancelTestOrderMutation = graphql(`
  mutation CancelTestOrder($input: CancelOrderInput!) {
    cancelOrder(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SetLiveMutation = graphql(`
  mutation SetLive($input: UpdateShopInput!) {
    updateShop(input: $input) {
      shop {
        id
        revision
        live
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveDemoDataMutation = mutation('removeDemoData', 'deletedVariants')
