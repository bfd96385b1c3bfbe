import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const GiftCardFields = graphql(`
  fragment ConsoleGiftCardFields on GiftCard @_unmask {
    id
    lastCharacters
    disabled
    test
    source
    replaces
    orderId
    note
    createdAt
    amount { ...MoneyFields }
    balance { ...MoneyFields }
  }
`)

export const GiftCardsQuery = graphql(
  `
    query ConsoleGiftCards($after: String, $search: String) {
      giftCards(first: 25, after: $after, search: $search) {
        edges {
          node {
            ...ConsoleGiftCardFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [GiftCardFields],
)

export const GiftCardQuery = graphql(
  `
    query ConsoleGiftCard($id: ID!) {
      giftCard(id: $id) {
        ...ConsoleGiftCardFields
        transactions {
          kind
          orderId
          createdAt
          amount { ...MoneyFields }
        }
      }
    }
  `,
  [GiftCardFields],
)

export const OrderGiftCardsQuery = graphql(
  `
    query ConsoleOrderGiftCards($id: ID!) {
      order(id: $id) {
        id
        giftCards {
          ...ConsoleGiftCardFields
        }
      }
    }
  `,
  [GiftCardFields],
)

export const CreateGiftCardMutation = mutation('createGiftCard', 'giftCard { id } code')

export const UpdateGiftCardMutation = mutation('updateGiftCard', 'giftCard { id disabled note }')

export const SendGiftCardMutation = mutation('sendGiftCard')

export const UnsentGiftCardsQuery = graphql(`
  query ConsoleUnsentGiftCards {
    unsentGiftCards {
      withEmail
      withoutEmail
    }
  }
`)

export const SendImportedGiftCardsMutation = graphql(`
  mutation SendImportedGiftCards {
    sendImportedGiftCards {
      userErrors { ...UserErrorFields }
    }
  }
`)
