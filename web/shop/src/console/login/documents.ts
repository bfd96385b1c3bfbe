import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const ConnectLoginMutation = mutation('connectLogin')

export const DisconnectLoginMutation = mutation('disconnectLogin')
