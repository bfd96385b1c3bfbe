<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { Method } from './methodForm'

/** A shipping method's estimate, free shipping threshold, limits, places and description. */
const props = defineProps<{ method: Method; textOf: (places: string[]) => string }>()
const { t } = useI18n()
const { money, number } = useFormat()

function range<Value>(min: Value | null, max: Value | null, format: (value: Value) => string) {
  const [from, to] = [min, max].map((value) => (value === null ? '' : format(value)))
  if (from && to) return from === to ? from : `${from}–${to}`
  return (from && t('consoleDestinations.terms.from', { from })) || (to && t('consoleDestinations.terms.upTo', { to }))
}

const each = (price: Method['price']) => t('consoleDestinations.surcharges.each', { amount: money(price) })

const terms = computed(() => {
  const {
    pickup,
    price,
    surcharges,
    freeFrom,
    minDays,
    maxDays,
    minWeightGrams,
    maxWeightGrams,
    minSubtotal,
    maxSubtotal,
  } = props.method
  const ranges = {
    days: range(minDays, maxDays, number),
    weight: range(minWeightGrams, maxWeightGrams, (grams) => number(grams / 1000)),
    subtotal: range(minSubtotal, maxSubtotal, money),
    only: props.textOf([...props.method.regions, ...props.method.postalCodes]),
    except: props.textOf([...props.method.excludedRegions, ...props.method.excludedPostalCodes]),
  }
  return [
    pickup && t('consoleDestinations.method.pickup'),
    surcharges?.itemPrice && `+ ${each(surcharges.itemPrice)}`,
    ...(surcharges?.classes ?? []).map(
      (one) =>
        `${one.shippingClass ?? t('consoleDestinations.surcharges.noClass')}: + ${money(one.price)}${one.itemPrice ? ` + ${each(one.itemPrice)}` : ''}`,
    ),
    surcharges?.listedClassesOnly &&
      t(`consoleDestinations.surcharges.${surcharges.classes.length > 0 ? 'limited' : 'notOffered'}`),
    freeFrom &&
      (surcharges || !isZero(price.amount)) &&
      t('consoleDestinations.terms.freeFrom', { amount: money(freeFrom) }),
    ...Object.entries(ranges).map(([name, text]) => text && t(`consoleDestinations.terms.${name}`, { range: text })),
  ].filter(Boolean)
})
</script>

<template>
  <p v-if="terms.length > 0" class="text-muted">{{ terms.join(' · ') }}</p>
  <p v-if="method.description" class="whitespace-pre-line text-muted">{{ method.description }}</p>
</template>
