import { computed, reactive } from 'vue'
import type { Ref } from 'vue'
import { SaveCheckoutFieldsMutation } from '@/fields/documents'
import { fieldProblem } from '@/fields/fieldValue'
import { useAction } from '@/graphql/useAction'
import type { CheckoutOptions } from './useCheckoutOptions'
import type { Entered } from './useEntered'

/** The custom fields that checkout asks for. Their values reach the order as the cart's metadata. */
export function useCheckoutFields(entered: Ref<Entered>, { loaded, refresh }: CheckoutOptions) {
  const { run, userErrors, fault } = useAction(SaveCheckoutFieldsMutation)
  const rows = computed(() =>
    (loaded.value?.checkoutFields ?? []).map((field) => {
      const name = `fields.${field.key}`
      return { field, name, value: entered.value.fields?.[name] ?? '' }
    }),
  )

  /** Returns whether the cart has the values. */
  async function save(cartId?: string) {
    const metadata = rows.value.map(({ field, value }) => ({ key: field.key, value: value.trim() || null }))
    if (!cartId || metadata.length === 0 || (await run({ cartId, metadata }))) return true
    await refresh()
    return false
  }

  const set = (name: string, value: string) => (entered.value.fields = { ...entered.value.fields, [name]: value })
  const faults = () => rows.value.map(({ field, name, value }) => ({ name, message: fieldProblem(field, value) ?? '' })).filter(({ message }) => message)
  return reactive({ rows, set, faults, save, userErrors, fault })
}
