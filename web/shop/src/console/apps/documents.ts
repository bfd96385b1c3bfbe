import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const AppFields = graphql(`
  fragment AppFields on App @_unmask {
    id
    name
    url
    capabilities
    enabled
    testMode
    allowOnFailure
    hidesMethods
    pending
    failing
  }
`)

export const AppsQuery = graphql(
  `
    query Apps {
      apps {
        ...AppFields
      }
    }
  `,
  [AppFields],
)

export const AppQuery = graphql(
  `
    query App($id: ID!) {
      app(id: $id) {
        ...AppFields
        paymentMethod
        createdAt
        calls {
          type
          at
          durationMs
          error
        }
      }
    }
  `,
  [AppFields],
)

export const CreateAppMutation = mutation('createApp', 'app { id } secret')

export const UpdateAppMutation = mutation('updateApp', 'app { ...AppFields }', [AppFields])

export const RotateAppSecretMutation = mutation('rotateAppSecret', 'secret')

export const DeleteAppMutation = mutation('deleteApp')
