import './theme/main.css'
import { createApp } from 'vue'
import urql from '@urql/vue'
import { addIcon } from '@iconify/vue'
import { init as initIcons } from 'virtual:nuxt-ui-icons'
import { forgetWithAccount } from '@/account/enteredData'
import { hasAccount } from '@/firstScreen/shared'
import { refreshByCookie } from '@/account/refresh'
import { followTabs } from '@/account/sessionTabs'
import { listPage, productPage } from '@/catalog/pages'
import { swapFirstScreen } from '@/firstScreen/swap'
import { createGraphql } from '@/graphql/client'
import { liveKey } from '@/graphql/live'
import { createSession, sessionKey } from '@/graphql/session'
import { track } from '@/tracking/track'
import App from './App.vue'
import { followShop } from './followShop'
import { i18n, restored } from './i18n'
import { createShopRouter } from './router'

const session = createSession(refreshByCookie)
followTabs(session)
forgetWithAccount(session)

const { client, live } = createGraphql(session)
const router = createShopRouter(session)
followShop(router)
track(({ connect, follow }) => {
  connect(client)
  return follow(router, session)
})

// Nuxt UI writes `i-lucide-search`, its bundle `lucide:search`.
initIcons((name, icon) => addIcon(name.replace(':', '-'), icon))

const app = createApp(App)
app.provide(sessionKey, session)
app.provide(liveKey, live)
app.use(i18n).use(router).use(urql, client)

// Not awaited: the first page is in the same chunk, and would wait for this module to finish.
// A customer group has other prices, so an account's page waits for its session.
void Promise.all([restored, router.isReady(), hasAccount() && session.restored]).then(() => {
  app.mount('#app')
  void swapFirstScreen()
  setTimeout(loadCatalog, QUIET_AFTER_MS)
})

/** Delays prefetching likely next pages until the first page's images have loaded. */
const QUIET_AFTER_MS = 2_000
function loadCatalog() {
  for (const page of [listPage, productPage]) page().catch(() => undefined)
}
