import { graphql } from '@/graphql/tada'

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

export const ConnectStripeMutation = graphql(`
  mutation ConnectStripe($input: ConnectStripeInput!) {
    connectStripe(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConnectPayPalMutation = graphql(`
  mutation ConnectPayPal($input: ConnectPayPalInput!) {
    connectPayPal(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConnectEmailMutation = graphql(`
  mutation ConnectEmail($input: ConnectEmailInput!) {
    connectEmail(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DisconnectMutation = graphql(`
  mutation Disconnect($input: DisconnectInput!) {
    disconnect(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const TestConnectionMutation = graphql(`
  mutation TestConnection($input: TestConnectionInput!) {
    testConnection(input: $input) {
      test {
        failure
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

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

export const CreateRecoveryKeyMutation = graphql(`
  mutation CreateRecoveryKey($input: CreateRecoveryKeyInput!) {
    createRecoveryKey(input: $input) {
      recoveryKey {
        fileName
        file
        publicKey
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConnectBackupsMutation = graphql(`
  mutation ConnectBackups($input: ConnectBackupsInput!) {
    connectBackups(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DisconnectBackupsMutation = graphql(`
  mutation DisconnectBackups($input: DisconnectBackupsInput!) {
    disconnectBackups(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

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
