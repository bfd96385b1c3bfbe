import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import type { Permission } from '@/graphql/session'

/** True while the user lacks a permission: the `pause` of a query that needs it. */
export function useLacks(permission: Permission) {
  const { can } = useSession()
  return computed(() => !can(permission))
}
