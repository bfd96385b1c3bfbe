import { graphql } from '@/graphql/tada'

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

export const RenderEmailMutation = graphql(`
  mutation RenderEmail($input: RenderEmailInput!) {
    renderEmail(input: $input) { preview { subject html } userErrors { ...UserErrorFields } }
  }
`)
