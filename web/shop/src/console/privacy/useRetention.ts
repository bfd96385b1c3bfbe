import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { readInteger } from '../parts/forms/numbers'
import { RetentionQuery, SaveRetentionMutation } from './documents'

/** The period for which customer data is kept, and its form. Saving confirms the period, so no other form sends it. */
export function useRetention() {
  const { data, error, refresh } = useFreshQuery({ query: RetentionQuery, requestPolicy: 'network-only' })
  const action = useAction(SaveRetentionMutation)
  const edited = ref<string | null>(null)
  const savedDays = computed(() => data.value?.shop.retentionDays ?? 0)
  const typed = computed({ get: () => edited.value ?? String(savedDays.value), set: (text) => (edited.value = text) })
  const days = computed(() => readInteger(typed.value, 30, 3650))

  async function save() {
    const sent = edited.value
    // The revision proves that nobody has raised the period, which would make this a shortening without a warning.
    const payload = await action.run({ retentionDays: days.value, expectedRevision: data.value?.shop.revision })
    if (!action.fault.value) await refresh()
    if (payload && edited.value === sent) edited.value = null
    return payload !== null
  }

  return {
    retention: computed(() => data.value?.retention),
    error,
    refresh,
    typed,
    days,
    isChanged: computed(() => days.value !== savedDays.value),
    isShorter: computed(() => days.value !== null && days.value < savedDays.value),
    action,
    save,
    discard: () => void (edited.value = null),
  }
}
