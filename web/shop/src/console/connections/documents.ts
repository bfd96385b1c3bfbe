import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

const ConnectionFields = graphql(`
  fragment ConnectionFields on ConnectionStatus @_unmask {
    source
    unreadable
    disconnecting
    savedAt
  }
`)

/** `passwordResetByMail` updates the cache for pages that ask whether the shop sends email. */
export const ConnectionsQuery = graphql(
  `
    query Connections {
      connections {
        STRIPE: stripe {
          ...ConnectionFields
        }
        PAYPAL: paypal {
          ...ConnectionFields
        }
        EMAIL: email {
          ...ConnectionFields
        }
        shopUrl
        backendUrl
        editable
      }
      backupConnection {
        status {
          ...ConnectionFields
        }
        supported
        url
        endpoint
        region
      }
      passwordResetByMail
    }
  `,
  [ConnectionFields],
)

export const ConnectStripeMutation = mutation('connectStripe')

export const ConnectPayPalMutation = mutation('connectPayPal')

export const ConnectEmailMutation = mutation('connectEmail')

export const DisconnectMutation = mutation('disconnect')

export const TestConnectionMutation = mutation('testConnection', 'test { failure }')

export const TestPayPalConnectionMutation = graphql(`
  mutation TestPayPalConnection {
    testPayPalConnection {
      test {
        failure
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateRecoveryKeyMutation = mutation('createRecoveryKey', 'recoveryKey { fileName file publicKey }')

export const ConnectBackupsMutation = mutation('connectBackups')

export const DisconnectBackupsMutation = mutation('disconnectBackups')

export const TestBackupConnectionMutation = graphql(`
  mutation TestBackupConnection {
    testBackupConnection {
      test {
        failure
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
