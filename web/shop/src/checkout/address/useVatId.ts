import { useQuery } from '@urql/vue'
import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useErrorText, useFaultText } from '@/ui/useErrorText'
import { CartVatIdQuery, SetCartVatIdMutation } from '../documents'
import { codeChanges } from '../prices/useQuote'

/** The VAT ID being typed, and the one that the cart has. */
export function useVatId(cartId: () => string) {
  const errorText = useErrorText('checkout')
  const faultText = useFaultText()
  const { data } = useQuery({ query: CartVatIdQuery, variables: computed(() => ({ cartId: cartId() })), requestPolicy: 'cache-and-network' })
  const { run, pending, userErrors, fault } = useAction(SetCartVatIdMutation)

  const stored = computed(() => data.value?.cart?.vatIdCheck)
  const typed = ref('')
  watch(() => stored.value?.vatId, (id) => (typed.value = id ?? ''), { immediate: true })
  watch(typed, () => {
    userErrors.value = []
    fault.value = undefined
  })

  async function check() {
    const payload = await run({ cartId: cartId(), vatId: typed.value.trim() || null })
    if (payload) typed.value = payload.cart?.vatIdCheck?.vatId ?? ''
    codeChanges.value++
  }

  const isUnchecked = computed(() => pending.value || typed.value.trim() !== (stored.value?.vatId ?? ''))
  const refusal = computed(() => (fault.value ? faultText(fault.value) : userErrors.value.map(errorText)[0]))
  return { typed, stored, check, pending, isUnchecked, refusal }
}
