import { graphql } from '@/graphql/tada'

export const RedirectsQuery = graphql(`
  query Redirects($after: String, $q: String) {
    redirects(first: 25, after: $after, q: $q) {
      edges {
        node {
          id
          from
          to
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const MissingPathsQuery = graphql(`
  query MissingPaths {
    missingPaths {
      path
      requests
      lastRequestedAt
    }
  }
`)

export const CreateRedirectMutation = graphql(`
  mutation CreateRedirect($input: CreateRedirectInput!) {
    createRedirect(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteRedirectMutation = graphql(`
  mutation DeleteRedirect($input: DeleteRedirectInput!) {
    deleteRedirect(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
