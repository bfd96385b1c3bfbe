// Apart from documents.ts, which every visitor loads.
import { graphql } from '@/graphql/tada'
import { AccountFields } from './documents'

export const CreateFirstAdminMutation = graphql(
  `
    mutation CreateFirstAdmin($input: CreateFirstAdminInput!) {
      createFirstAdmin(input: $input) {
        user {
          ...AccountFields
        }
        token
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AccountFields],
)

export const SetFirstLanguageMutation = graphql(`
  mutation SetFirstLanguage($input: UpdateShopInput!) {
    updateShop(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
