import { graphql } from '@/graphql/tada'

export const StaffQuery = graphql(`
  query Staff {
    staffMembers {
      id
      email
      username
      isAdmin
      twoFactorEnabled
      role {
        id
        name
        permissions
      }
    }
    staffInvitations {
      id
      email
      expiresAt
      role {
        id
        name
        permissions
      }
    }
    staffRoles {
      id
      name
      permissions
      memberCount
    }
  }
`)

export const InviteStaffMutation = graphql(`
  mutation InviteStaff($input: InviteStaffInput!) {
    inviteStaff(input: $input) {
      url
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RevokeStaffInvitationMutation = graphql(`
  mutation RevokeStaffInvitation($input: RevokeStaffInvitationInput!) {
    revokeStaffInvitation(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SetStaffRoleMutation = graphql(`
  mutation SetStaffRole($input: SetStaffRoleInput!) {
    setStaffRole(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveStaffMemberMutation = graphql(`
  mutation RemoveStaffMember($input: RemoveStaffMemberInput!) {
    removeStaffMember(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ResetStaffTotpMutation = graphql(`
  mutation ResetStaffTotp($input: ResetStaffTotpInput!) {
    resetStaffTotp(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateStaffRoleMutation = graphql(`
  mutation CreateStaffRole($input: CreateStaffRoleInput!) {
    createStaffRole(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateStaffRoleMutation = graphql(`
  mutation UpdateStaffRole($input: UpdateStaffRoleInput!) {
    updateStaffRole(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteStaffRoleMutation = graphql(`
  mutation DeleteStaffRole($input: DeleteStaffRoleInput!) {
    deleteStaffRole(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
