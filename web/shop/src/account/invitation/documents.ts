// Apart from ../documents.ts, which every visitor loads.
import { graphql } from '@/graphql/tada'
import { AccountFields } from '../documents'

export const InvitationQuery = graphql(`
  query Invitation($token: String!) {
    invitation(token: $token) {
      email
      roleName
      hasAccount
    }
  }
`)

export const AcceptInvitationMutation = graphql(
  `
    mutation AcceptStaffInvitation($input: AcceptStaffInvitationInput!) {
      acceptStaffInvitation(input: $input) {
        user {
          ...AccountFields
        }
        token
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AccountFields],
)
