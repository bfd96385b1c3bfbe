import { graphql } from '@/graphql/tada'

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
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`)

export const CancelTestOrderMutation = graphql(`
  mutation CancelTestOrder($input: CancelOrderInput!) {
    cancelOrder(input: $input) {
      userErrors {
        code
        field
        message
      }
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
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveDemoDataMutation = graphql(`
  mutation RemoveDemoData($input: RemoveDemoDataInput!) {
    removeDemoData(input: $input) {
      deletedVariants
      userErrors {
        code
        field
        message
      }
    }
  }
`)
