import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const EmailTextsQuery = graphql(`
  query EmailTexts {
    shop { emailTexts { template language subject opening } }
  }
`)

export const SaveEmailTextsMutation = graphql(`
  mutation SaveEmailTexts($input: UpdateShopInput!) {
    updateShop(input: $input) { userErrors { ...UserErrorFields } }
  }
`)

export const RenderEmailMutation = mutation('renderEmail', 'preview { subject html }')
