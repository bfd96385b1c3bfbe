import { graphql } from '@/graphql/tada'

export const LoginConnectionQuery = graphql(`
  query LoginConnection {
    loginConnection {
      status {
        source
        unreadable
        savedAt
      }
      name
      issuer
      clientId
      redirectUris
    }
    connections {
      shopUrl
      backendUrl
      editable
    }
  }
`)

export const ConnectLoginMutation = graphql(`
  mutation ConnectLogin($input: ConnectLoginInput!) {
    connectLogin(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DisconnectLoginMutation = graphql(`
  mutation DisconnectLogin($input: DisconnectLoginInput!) {
    disconnectLogin(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
