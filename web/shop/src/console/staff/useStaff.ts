import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import type { Permission } from '@/graphql/session'
import type { ResultOf } from '@/graphql/tada'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { StaffQuery } from './documents'

type Staff = ResultOf<typeof StaffQuery>
export type Member = Staff['staffMembers'][number]
export type Invitation = Staff['staffInvitations'][number]
export type Role = Staff['staffRoles'][number]

/** A change that needs only a confirmation. `name` is the email address or the role's name. */
export interface Removal {
  kind: 'remove' | 'resetTotp' | 'revoke' | 'deleteRole'
  id: string
  name: string
}

const EVERY_MS = 30_000

export function useStaff() {
  const { data, error, fetching, refresh } = usePolledQuery({ query: StaffQuery, variables: {} }, EVERY_MS)
  return {
    members: computed(() => data.value?.staffMembers ?? []),
    invitations: computed(() => data.value?.staffInvitations ?? []),
    roles: computed(() => data.value?.staffRoles ?? []),
    error,
    fetching,
    refresh,
  }
}

/** The server's rule: nobody manages a role or a member that has more than they have. */
export function useStaffRights() {
  const { user, isAdmin, can } = useSession()
  const mayGrant = (role: { permissions: readonly Permission[] }) => can('SYSTEM_WRITE') && role.permissions.every(can)

  return {
    mayGrant,
    /** Excludes the user's own account, so that nobody locks themselves out here. */
    mayManage: ({ id, role }: Pick<Member, 'id' | 'role'>) => id !== user.value?.id && (role ? mayGrant(role) : isAdmin.value),
  }
}
