import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { CreateProductMutation } from './documents'
import type { CreateInput } from './productForm'

const MAX_SUFFIX = 50

/** Creates a variant with the SKU of `entry`, or else with the proposal, which gets a number if it is taken. */
export function useCreateVariant() {
  const { run, userErrors, fault } = useAction(CreateProductMutation)
  const pending = ref(false)

  async function create(input: CreateInput, entry: { sku: string }, proposal: string) {
    if (pending.value) return null
    pending.value = true
    for (let suffix = 1; ; suffix++) {
      const sku = entry.sku.trim() || (suffix > 1 ? `${proposal}-${suffix}` : proposal)
      const payload = await run({ ...input, sku })
      // The variant may exist now. With its SKU fixed, a retry cannot create a second one.
      if (fault.value) entry.sku = sku
      if (!entry.sku.trim() && suffix < MAX_SUFFIX && userErrors.value.some(({ code }) => code === 'SKU_ALREADY_EXISTS')) continue
      pending.value = false
      return payload?.product ?? null
    }
  }

  return { create, pending, userErrors: computed(() => (pending.value ? [] : userErrors.value)), fault }
}
