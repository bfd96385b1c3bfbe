import { graphql } from '@/graphql/tada'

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

export const CreateGiftCardMutation = graphql(`
  mutation CreateGiftCard($input: CreateGiftCardInput!) {
    createGiftCard(input: $input) {
      giftCard {
        id
      }
      code
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateGiftCardMutation = graphql(`
  mutation UpdateGiftCard($input: UpdateGiftCardInput!) {
    updateGiftCard(input: $input) {
      giftCard {
        id
        disabled
        note
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SendGiftCardMutation = graphql(`
  mutation SendGiftCard($input: SendGiftCardInput!) {
    sendGiftCard(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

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
