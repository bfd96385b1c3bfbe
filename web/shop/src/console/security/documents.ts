import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const BeginTotpSetupMutation = mutation('beginTotpSetup', 'secret otpauthUrl')

export const ConfirmTotpSetupMutation = mutation('confirmTotpSetup', 'recoveryCodes token')

export const RegenerateRecoveryCodesMutation = mutation('regenerateRecoveryCodes', 'recoveryCodes')

export const DisableTotpMutation = mutation('disableTotp')
