import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD } from '@/checkout/address/countries'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import { changesBetween } from '../parts/forms/changes'
import { splitErrors } from '../parts/forms/problems'
import { CreatePriceListMutation, UpdatePriceListMutation } from './documents'
import { formOf, termsOf } from './priceListForm'
import type { PriceList, Purpose } from './priceListForm'

const FIELDS = 'name percentOff exchangeRate invoiceRate categoryIds countryCodes customerGroupId minQuantity startsAt endsAt'.split(' ')

/** The form of `list`, or of a new list for `purpose` or with the terms of `original`. */
export function usePriceListEditor(source: { list?: PriceList; original?: PriceList; purpose?: Purpose }) {
  const { locale } = useI18n()
  const { shop, refresh } = useShop()
  const creation = useAction(CreatePriceListMutation)
  const update = useAction(UpdatePriceListMutation)
  const { pending, userErrors, fault } = source.list ? update : creation
  // The zone in which `useFormat` shows times.
  const timeZone = shop.value.timeZone === 'UTC' ? new Intl.DateTimeFormat().resolvedOptions().timeZone : shop.value.timeZone

  function toForm(list = source.list ?? source.original) {
    if (list) return formOf(list, locale.value, timeZone)
    if (source.purpose === 'currency') return { ...formOf({}, locale.value, timeZone), rule: 'rate' }
    const startsAt = source.purpose === 'sale' ? new Date().toISOString() : null
    return { ...formOf({ currencyCode: shop.value.currency, startsAt, allCurrencies: true }, locale.value, timeZone), rule: 'percent' }
  }
  const saved = shallowRef(toForm())
  const form = ref(structuredClone(saved.value))
  const isDirty = computed(() => JSON.stringify(form.value) !== JSON.stringify(saved.value))

  function reset(list?: PriceList) {
    form.value = toForm(list)
    saved.value = toForm(list)
  }
  // The list is polled: follow it until the merchant types.
  watch(() => source.list, (latest) => isDirty.value || reset(latest))

  /** A currency's code starts with that of its country, unless several countries share it. */
  const suggestionsFor = (currency: string) => ({
    name: currency && (new Intl.DisplayNames(locale.value, { type: 'currency' }).of(currency) ?? currency),
    countryCodes: WORLD.find((code) => currency.startsWith(code)) ?? '',
  })
  watch(
    () => form.value.currencyCode,
    (now, before) => {
      form.value.invoiceRate = ''
      form.value.allCurrencies &&= now === shop.value.currency
      if (source.purpose !== 'currency') return
      for (const field of ['name', 'countryCodes'] as const) {
        if (form.value[field] === suggestionsFor(before)[field]) form.value[field] = suggestionsFor(now)[field]
      }
    },
  )

  /** Returns the saved list's id, or null if saving failed. */
  async function save(): Promise<string | null> {
    const terms = termsOf(form.value)
    const payload = source.list
      ? await update.run({ id: source.list.id, ...changesBetween(termsOf(saved.value), terms) })
      : await creation.run({ ...terms, currencyCode: form.value.currencyCode })
    if (!payload?.priceList) return null
    reset(payload.priceList)
    // The storefront's currencies follow the lists.
    void refresh()
    return payload.priceList.id
  }

  return { form, isDirty, save, pending, errors: computed(() => splitErrors(userErrors.value, FIELDS)), fault }
}
