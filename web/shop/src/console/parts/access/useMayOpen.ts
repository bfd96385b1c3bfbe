import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useSession } from '@/account/useSession'

/** Checks a link against `permission` and `adminOnly` in its route's meta. */
export function useMayOpen() {
  const router = useRouter()
  const { can, isAdmin } = useSession()

  return (to: RouteLocationRaw): boolean => {
    const { permission, adminOnly } = router.resolve(to).meta
    return adminOnly ? isAdmin.value : !permission || can(permission)
  }
}
