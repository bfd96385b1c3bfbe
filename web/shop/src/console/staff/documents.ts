import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const InviteStaffMutation = mutation('inviteStaff', 'url')

export const RevokeStaffInvitationMutation = mutation('revokeStaffInvitation')

export const SetStaffRoleMutation = mutation('setStaffRole')

export const RemoveStaffMemberMutation = mutation('removeStaffMember')

export const ResetStaffTotpMutation = mutation('resetStaffTotp')

export const CreateStaffRoleMutation = mutation('createStaffRole')

export const UpdateStaffRoleMutation = mutation('updateStaffRole')

export const DeleteStaffRoleMutation = mutation('deleteStaffRole')
