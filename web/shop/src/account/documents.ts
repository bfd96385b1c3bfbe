import { graphql } from '@/graphql/tada'

export const AccountFields = graphql(`
  fragment AccountFields on User @_unmask {
    id
    email
    username
    role
    permissions
    isGuest
  }
`)

export const LoginMutation = graphql(
  `
    mutation Login($input: LoginUserInput!) {
      loginUser(input: $input) {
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

export const RegisterMutation = graphql(
  `
    mutation Register($input: RegisterUserInput!) {
      registerUser(input: $input) {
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

export const GuestMutation = graphql(
  `
    mutation ContinueAsGuest($input: ContinueAsGuestInput!) {
      continueAsGuest(input: $input) {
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

export const KeepAccountMutation = graphql(
  `
    mutation KeepAccount($input: KeepAccountInput!) {
      keepAccount(input: $input) {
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

export const ResetPasswordMutation = graphql(
  `
    mutation ResetPassword($input: ResetPasswordInput!) {
      resetPassword(input: $input) {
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

export const RequestResetMutation = graphql(`
  mutation RequestPasswordReset($input: RequestPasswordResetInput!) {
    requestPasswordReset(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ResetOfferQuery = graphql(`
  query ResetOffer {
    passwordResetByMail
  }
`)

export const RefreshMutation = graphql(
  `
    mutation Refresh($input: RefreshSessionInput!) {
      refreshSession(input: $input) {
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

export const LogoutMutation = graphql(`
  mutation Logout {
    logout {
      done
    }
  }
`)

export const UpdateProfileMutation = graphql(
  `
    mutation UpdateProfile($input: UpdateProfileInput!) {
      updateProfile(input: $input) {
        user {
          ...AccountFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AccountFields],
)

export const ChangePasswordMutation = graphql(
  `
    mutation ChangePassword($input: ChangePasswordInput!) {
      changePassword(input: $input) {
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

export const DeleteAccountMutation = graphql(`
  mutation DeleteAccount($input: DeleteAccountInput!) {
    deleteAccount(input: $input) {
      done
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ErasureDelaysQuery = graphql(`
  query ErasureDelays {
    me {
      id
      emailVerified
    }
    erasureDelays {
      orderId
      orderNumber
      reason
      until
    }
  }
`)

export const ExportQuery = graphql(`
  query ExportMyData {
    exportMyData
  }
`)

export const ClaimOfferQuery = graphql(`
  query ClaimOffer {
    passwordResetByMail
    hasImportedCustomers
  }
`)

export const LoginProviderQuery = graphql(`
  query LoginProvider {
    loginProvider
  }
`)

export const HasPasswordQuery = graphql(`
  query HasPassword {
    hasPassword
  }
`)
