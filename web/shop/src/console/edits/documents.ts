import { graphql } from '@/graphql/tada'
import { DraftProductFields } from '../drafts/documents'
import { mutation } from '../parts/data/mutation'

export const SwapVariantsQuery = graphql(
  `
    query SwapVariants($id: ID!) {
      product(id: $id) {
        id
        group {
          id
          variants {
            ...DraftProductFields
            draft
          }
        }
      }
    }
  `,
  [DraftProductFields],
)

export const OrderEditPreviewQuery = graphql(`
  query OrderEditPreview($input: OrderEditPreviewInput!) {
    orderEditPreview(input: $input) {
      preview {
        added {
          itemId
          name
          quantity
          unitPrice { ...MoneyFields }
          discount { ...MoneyFields }
          amount { ...MoneyFields }
        }
        removed {
          itemId
          name
          quantity
          amount { ...MoneyFields }
        }
        shipping { ...MoneyFields }
        proposedShippingChange { ...MoneyFields }
        unearnedDiscounts { name code amount { ...MoneyFields } }
        missedDiscounts { name code amount { ...MoneyFields } }
        difference { ...MoneyFields }
        refund { ...MoneyFields }
        balanceDue { ...MoneyFields }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const EditOrderMutation = mutation('editOrder')
