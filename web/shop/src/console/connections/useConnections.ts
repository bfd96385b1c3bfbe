import { useMutation } from '@urql/vue'
import { useTimeoutFn } from '@vueuse/core'
import { computed, watch } from 'vue'
import { useSession } from '@/account/useSession'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { emailInput, payPalInput, stripeInput } from './connectionForm'
import type { ConnectionForm } from './connectionForm'
import { ConnectEmailMutation, ConnectPayPalMutation, ConnectStripeMutation, ConnectionsQuery, TestConnectionMutation, TestPayPalConnectionMutation } from './documents'
import type { DisconnectMutation } from './documents'

export type Connections = ResultOf<typeof ConnectionsQuery>['connections']
export type ConnectionKind = VariablesOf<typeof DisconnectMutation>['input']['kind']

const EVERY_MS = 5_000

/** How long the server's other replicas may need to see a change. */
const REPLICA_DELAY_MS = 6_000

/** Where each connection is set, which only admins may read. A change reloads the checklist and the shop's mode. */
export function useConnections(refreshSetup: () => unknown) {
  const { isAdmin } = useSession()
  const { refresh: refreshShop } = useShop()
  const { data, error, refresh } = usePolledQuery({ query: ConnectionsQuery, variables: {}, pause: computed(() => !isAdmin.value) }, EVERY_MS)

  function reload() {
    refreshSetup()
    void refreshShop()
  }
  const reloadLater = useTimeoutFn(reload, REPLICA_DELAY_MS, { immediate: false })
  watch(
    () => JSON.stringify(data.value),
    (_, before) => {
      if (!before) return
      reload()
      reloadLater.start()
    },
  )
  return { connections: computed(() => data.value?.connections), error, refresh }
}

/** Saves a connection, which the server first tests. */
export function useConnect(kind: ConnectionKind) {
  const [stripe, paypal, email] = [useAction(ConnectStripeMutation), useAction(ConnectPayPalMutation), useAction(ConnectEmailMutation)] as const
  return {
    STRIPE: { ...stripe, save: (form: ConnectionForm) => stripe.run(stripeInput(form)) },
    PAYPAL: { ...paypal, save: (form: ConnectionForm) => paypal.run(payPalInput(form)) },
    EMAIL: { ...email, save: (form: ConnectionForm) => email.run(emailInput(form)) },
  }[kind]
}

/** Tests the connection to a payment provider or the mail server. `result` is that of the last finished test. */
export function useConnectionTest(kind: ConnectionKind) {
  const paypal = useMutation(TestPayPalConnectionMutation)
  const other = useMutation(TestConnectionMutation)
  const { error, fetching } = kind === 'PAYPAL' ? paypal : other
  const payload = computed(() => (fetching.value ? undefined : (paypal.data.value?.testPayPalConnection ?? other.data.value?.testConnection)))
  return {
    run: () => (kind === 'PAYPAL' ? paypal.executeMutation({}) : other.executeMutation({ input: { service: kind === 'EMAIL' ? 'SMTP' : kind } })),
    result: computed(() => payload.value?.test),
    userErrors: computed(() => payload.value?.userErrors ?? []),
    fault: error,
    pending: fetching,
  }
}
