import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import { splitErrors } from '../parts/forms/problems'
import { changesOf, formOf, termsOf } from './discountForm'
import type { Discount } from './discountForm'
import { CreateDiscountMutation, UpdateDiscountMutation } from './documents'

const FIELDS = 'code name percent amount selection buys buyQuantity getQuantity maxPerOrder minSubtotal minQuantity startsOn endsOn usageLimit perCustomerLimit priority'.split(' ')

/** The form of a discount, or of a new one. */
export function useDiscountEditor(discount: () => Discount | undefined) {
  const { locale } = useI18n()
  const { shop } = useShop()
  const creation = useAction(CreateDiscountMutation)
  const update = useAction(UpdateDiscountMutation)
  const { pending, userErrors, fault } = discount() ? update : creation

  const toForm = (source?: Discount) => formOf(source, shop.value.currency, locale.value)
  const form = ref(toForm(discount()))
  const saved = shallowRef(toForm(discount()))
  const isDirty = computed(() => JSON.stringify(form.value) !== JSON.stringify(saved.value))

  function reset(source?: Discount) {
    form.value = toForm(source)
    saved.value = toForm(source)
  }

  // The discount is polled: follow it until the merchant types.
  watch(discount, (latest) => {
    if (!isDirty.value) reset(latest)
  })

  /** Returns the saved discount's id, or null if saving failed. */
  async function save(): Promise<string | null> {
    const id = discount()?.id
    const payload = id
      ? await update.run({ id, ...changesOf(form.value, saved.value) })
      : await creation.run({ ...termsOf(form.value), requiresCode: form.value.method === 'generated' })
    if (payload?.discount) reset(payload.discount)
    return payload?.discount?.id ?? null
  }

  const errors = computed(() => {
    const named = userErrors.value.map((error) => {
      if (error.field?.includes('categoryIds')) return { ...error, field: [error.field.includes('buyXGetY') ? 'buys' : 'selection'] }
      return error.code === 'DISCOUNT_CODE_TAKEN' ? { ...error, field: ['code'] } : error
    })
    return splitErrors(named, FIELDS)
  })

  return { form, isDirty, save, pending, errors, fault }
}
