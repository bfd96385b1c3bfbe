import { onScopeDispose } from 'vue'
import type { Ref } from 'vue'
import { useRouter } from 'vue-router'

/**
 * Makes Back close an overlay before it leaves the page. On the first page of a visit, Back leaves the shop, because
 * the browser does not consult the router.
 */
export function useBackToClose(isOpen: Ref<boolean>) {
  const router = useRouter()
  let hasClosed = false
  // The history listener fires for Back, but not for links, before the router's guards run.
  const stopListening = router.options.history.listen(() => {
    hasClosed = isOpen.value
    isOpen.value = false
  })
  const stopGuarding = router.beforeEach((to) => {
    // A redirect must complete, or the address bar would keep the original URL.
    const mayLeave = !hasClosed || to.redirectedFrom !== undefined
    hasClosed = false
    return mayLeave
  })
  onScopeDispose(() => {
    stopListening()
    stopGuarding()
  })
}
