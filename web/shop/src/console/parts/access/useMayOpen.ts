import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useSession } from '@/account/useSession'

/** Checks a link against the `permission` in its route's meta. */
export function useMayOpen() {
  const router = useRouter()
  const { can } = useSession()

  return (to: RouteLocationRaw): boolean => {
    const { permission } = router.resolve(to).meta
    return !permission || can(permission)
  }
}
