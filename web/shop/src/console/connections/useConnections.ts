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
import { ConnectEmailMutation, ConnectPayPalMutation, ConnectStripeMutation, ConnectionsQuery, TestBackupConnectionMutation, TestConnectionMutation, TestPayPalConnectionMutation } from './documents'
import type { DisconnectMutation } from './documents'

export type Connections = ReturnType<typeof connectionsOf>
/** The connections that share one form and one mutation to disconnect. */
export type ServiceKind = VariablesOf<typeof DisconnectMutation>['input']['kind']
export type ConnectionKind = ServiceKind | 'BACKUPS'

const connectionsOf = ({ connections, backupConnection: bucket }: ResultOf<typeof ConnectionsQuery>) => ({ ...connections, BACKUPS: bucket.status, bucket })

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
  return { connections: computed(() => data.value && connectionsOf(data.value)), error, refresh }
}

/** Saves a connection, which the server first tests. */
export function useConnect(kind: ServiceKind) {
  const [stripe, paypal, email] = [useAction(ConnectStripeMutation), useAction(ConnectPayPalMutation), useAction(ConnectEmailMutation)] as const
  return {
    STRIPE: { ...stripe, save: (form: ConnectionForm) => stripe.run(stripeInput(form)) },
    PAYPAL: { ...paypal, save: (form: ConnectionForm) => paypal.run(payPalInput(form)) },
    EMAIL: { ...email, save: (form: ConnectionForm) => email.run(emailInput(form)) },
  }[kind]
}

/** Tests a connection. `result` is that of the last finished test. */
export function useConnectionTest(kind: ConnectionKind) {
  const paypal = useMutation(TestPayPalConnectionMutation)
  const other = useMutation(TestConnectionMutation)
  const bucket = useMutation(TestBackupConnectionMutation)
  const { error, fetching } = { STRIPE: other, EMAIL: other, PAYPAL: paypal, BACKUPS: bucket }[kind]
  const payload = computed(() =>
    fetching.value ? undefined : (paypal.data.value?.testPayPalConnection ?? bucket.data.value?.testBackupConnection ?? other.data.value?.testConnection),
  )

  function run() {
    if (kind === 'BACKUPS') return bucket.executeMutation({})
    return kind === 'PAYPAL' ? paypal.executeMutation({}) : other.executeMutation({ input: { service: kind === 'EMAIL' ? 'SMTP' : kind } })
  }
  return {
    run,
    result: computed(() => payload.value?.test),
    userErrors: computed(() => payload.value?.userErrors ?? []),
    fault: error,
    pending: fetching,
  }
}
