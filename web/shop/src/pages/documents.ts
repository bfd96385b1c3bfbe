import { graphql } from '@/graphql/tada'
import { SectionFields } from '@/sections/documents'

export const ContentPageQuery = graphql(
  `
    query ContentPage($slug: String!) {
      page(slug: $slug) {
        title
        html
        published
        updatedAt
      }
      sections(page: $slug) {
        ...SectionFields
      }
    }
  `,
  [SectionFields],
)

export const TermsQuery = graphql(`
  query Terms($version: ID!) {
    terms(version: $version) {
      title
      html
      published
      updatedAt
    }
  }
`)

export const SubmitWithdrawalMutation = graphql(`
  mutation SubmitWithdrawal($input: SubmitWithdrawalInput!) {
    submitWithdrawal(input: $input) {
      receipt {
        receivedAt
        emailed
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
