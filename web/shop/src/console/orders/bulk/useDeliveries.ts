import { computed, onScopeDispose, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useErrorText } from '@/ui/useErrorText'
import { MarkDeliveredMutation } from './documents'

/** Marks orders as delivered, one request at a time. Each succeeds or fails alone. */
export function useDeliveries() {
  const { t } = useI18n()
  const textOf = useErrorText('console')
  const { run: send, payload, fault } = useAction(MarkDeliveredMutation)
  /** The results so far, by order id. */
  const results = reactive(new Map<string, { text: string; tone: 'good' | 'bad' }>())
  const pending = ref(false)
  onScopeDispose(() => (pending.value = false))

  /** Stops when the dialog closes or a request fails, as at a rate limit. The next call resumes there, with the same idempotency key. */
  async function run(ids: readonly string[]) {
    pending.value = true
    for (const id of ids.filter((id) => !results.has(id))) {
      await send({ id })
      if (!payload.value || !pending.value) break
      const [error] = payload.value.userErrors
      results.set(id, error ? { text: textOf(error), tone: 'bad' } : { text: t('consoleOrders.status.DELIVERED'), tone: 'good' })
    }
    pending.value = false
  }

  const deliveredCount = computed(() => [...results.values()].filter(({ tone }) => tone === 'good').length)
  return { run, results, deliveredCount, pending, fault }
}
