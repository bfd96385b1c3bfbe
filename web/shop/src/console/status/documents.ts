import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const ProblemsQuery = graphql(`
  query Problems($language: String) {
    shopProblems(language: $language) {
      kind
      urgent
      title
      advice
      detail
    }
  }
`)

/** Separate from the problems, which must load while a service is down. */
export const BackupStatusQuery = graphql(`
  query BackupStatus {
    backupStatus {
      destination
      encrypted
      nextAt
      overdue
      lastSuccessAt
      lastName
      lastSizeBytes
      failure
      continuous
      continuousFailure
      recoverableFrom
      recoverableUntil
    }
  }
`)

export const EncryptSecretsMutation = mutation('encryptSecrets')
