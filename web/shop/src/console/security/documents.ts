import { graphql } from '@/graphql/tada'

export const TwoFactorQuery = graphql(`
  query TwoFactor {
    me {
      id
      twoFactor {
        enabled
        recoveryCodesLeft
      }
    }
  }
`)

export const BeginTotpSetupMutation = graphql(`
  mutation BeginTotpSetup($input: BeginTotpSetupInput!) {
    beginTotpSetup(input: $input) {
      secret
      otpauthUrl
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConfirmTotpSetupMutation = graphql(`
  mutation ConfirmTotpSetup($input: ConfirmTotpSetupInput!) {
    confirmTotpSetup(input: $input) {
      recoveryCodes
      token
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RegenerateRecoveryCodesMutation = graphql(`
  mutation RegenerateRecoveryCodes($input: RegenerateRecoveryCodesInput!) {
    regenerateRecoveryCodes(input: $input) {
      recoveryCodes
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DisableTotpMutation = graphql(`
  mutation DisableTotp($input: DisableTotpInput!) {
    disableTotp(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
