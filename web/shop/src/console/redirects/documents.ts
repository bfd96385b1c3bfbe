import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const CreateRedirectMutation = mutation('createRedirect')

export const DeleteRedirectMutation = mutation('deleteRedirect')
