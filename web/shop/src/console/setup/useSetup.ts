import { useMutation, useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { SetupQuery, TestConnectionMutation, TestPayPalConnectionMutation } from './documents'

export type Setup = ResultOf<typeof SetupQuery>['setup']
export type ExternalService = VariablesOf<typeof TestConnectionMutation>['input']['service'] | 'PAYPAL'

/** The setup checklist. It asks every service, so it is read once per page and not polled. */
export function useSetup() {
  const { data, error, executeQuery } = useQuery({ query: SetupQuery, requestPolicy: 'network-only' })
  const setup = computed(() => data.value?.setup)
  return {
    setup,
    progress: computed(() => {
      const steps = setup.value?.steps ?? []
      return { done: steps.filter((step) => step.done).length, total: steps.length }
    }),
    error,
    refresh: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** Tests the connection to a payment provider or the mail server. `result` is that of the last finished test. */
export function useConnectionTest(service: ExternalService) {
  const paypal = useMutation(TestPayPalConnectionMutation)
  const other = useMutation(TestConnectionMutation)
  const { error, fetching } = service === 'PAYPAL' ? paypal : other
  const payload = computed(() => (fetching.value ? undefined : (paypal.data.value?.testPayPalConnection ?? other.data.value?.testConnection)))
  return {
    run: () => (service === 'PAYPAL' ? paypal.executeMutation({}) : other.executeMutation({ input: { service } })),
    result: computed(() => payload.value?.test),
    userErrors: computed(() => payload.value?.userErrors ?? []),
    fault: error,
    pending: fetching,
  }
}
