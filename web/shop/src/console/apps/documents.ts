import { graphql } from '@/graphql/tada'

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

export const CreateAppMutation = graphql(`
  mutation CreateApp($input: CreateAppInput!) {
    createApp(input: $input) {
      app {
        id
      }
      secret
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateAppMutation = graphql(
  `
    mutation UpdateApp($input: UpdateAppInput!) {
      updateApp(input: $input) {
        app {
          ...AppFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AppFields],
)

export const RotateAppSecretMutation = graphql(`
  mutation RotateAppSecret($input: RotateAppSecretInput!) {
    rotateAppSecret(input: $input) {
      secret
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteAppMutation = graphql(`
  mutation DeleteApp($input: DeleteAppInput!) {
    deleteApp(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
