<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import { useErrorText } from '@/ui/useErrorText'
import OriginSelect from '../afterSale/OriginSelect.vue'
import OrderReport from '../orders/bulk/OrderReport.vue'
import { weightGrams, whyNoLabel, whyNotShipped } from '../orders/bulk/packing'
import type { OrderToShip } from '../orders/bulk/packing'
import { useObstacleText } from '../orders/bulk/useObstacleText'
import { useLabelled } from '../orders/bulk/useSelection'
import { isShippable } from '../orders/outcomes'
import QuietButton from '../parts/buttons/QuietButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import type { Tone } from '../parts/values/tones'
import CorrectAddress from './CorrectAddress.vue'
import { hasFailed, isInProgress, isPrintable, readWeightGrams } from './labels'
import ServiceSelect from './ServiceSelect.vue'
import TotalPrice from './TotalPrice.vue'
import { useLabels } from './useLabels'
import { serviceOf, useQuotes } from './useQuotes'

/** Prices and buys a label for each of the selected orders, and then leads to their papers. */
const props = defineProps<{ orders: readonly OrderToShip[]; testMode?: boolean }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { shop } = useShop()
const textOf = useErrorText('console')
const obstacleText = useObstacleText()

const known = props.orders.flatMap((order) => {
  const last = order.labels?.at(-1)
  if (last && isInProgress(last)) return [[order.id, last] as const]
  // The label of an earlier parcel must not be printed in place of the next one.
  const label = isShippable(order) ? last && hasFailed(last) && last : order.labels?.findLast(isPrintable)
  return label ? [[order.id, label] as const] : []
})
const { buy, forget, labels, refusals, awaited, pending, userErrors, fault } = useLabels(known)

const obstacleOf = (order: OrderToShip) => whyNoLabel(order) ?? whyNotShipped(order, shop.value)
const eligibleIds = props.orders.filter((order) => !obstacleOf(order)).map(({ id }) => id)
const weights = reactive(Object.fromEntries(props.orders.map((order) => [order.id, String(weightGrams(order) || '')])))
/** Orders that lack a weight come first, and stay there while staff type it. */
const sorted = [...props.orders].sort((a, b) => Number(!weights[b.id]) - Number(!weights[a.id]))
const serviceIds = reactive<Record<string, string | undefined>>({})
const locationId = ref<string | null | undefined>(null)
const correctingId = ref<string | null>(null)

const openIds = computed(() =>
  eligibleIds.filter((id) => [labels.get(id)].every((label) => !label || hasFailed(label))),
)
const parcels = computed(() =>
  openIds.value
    .map((orderId) => ({ orderId, weightGrams: readWeightGrams(weights[orderId] ?? '') }))
    .filter((parcel) => parcel.weightGrams),
)
const quotes = useQuotes(
  () => parcels.value,
  () => locationId.value,
)
/** A quote that a purchase has overtaken refuses nothing. */
const foreseen = (id: string) => quotes.quoteOf(id)?.userErrors.find(({ code }) => code !== 'LABEL_PENDING')

function stateOf(order: OrderToShip): { text: string; tone: Tone } {
  const [label, obstacle] = [labels.get(order.id), obstacleOf(order)]
  const withMessage = (key: string) =>
    [t(`consoleLabels.notices.${key}.name`), label?.message].filter(Boolean).join(': ')
  if (label && isInProgress(label)) return { text: withMessage(label.status), tone: 'busy' }
  if (label && isPrintable(label)) return { text: t('consoleLabels.bought'), tone: 'good' }
  if (label?.status === 'BOUGHT') return { text: withMessage('UNUSED'), tone: 'bad' }
  if (obstacle) return { text: obstacleText(obstacle, order), tone: 'bad' }
  const refusal = refusals.get(order.id) ?? foreseen(order.id)
  const problem = refusal ? textOf(refusal) : label ? withMessage('FAILED') : quotes.quoteOf(order.id)?.message
  return problem ? { text: problem, tone: 'bad' } : { text: '', tone: 'quiet' }
}

const rows = computed(() =>
  sorted.map((order) => ({
    id: order.id,
    number: order.number,
    detail: order.shippingAddress?.fullName,
    isOpen: openIds.value.includes(order.id),
    ...stateOf(order),
  })),
)
const toBuy = computed(() => parcels.value.filter(({ orderId }) => !foreseen(orderId)))
const unweighed = computed(() =>
  rows.value.filter(({ id, isOpen }) => isOpen && !readWeightGrams(weights[id] ?? '')).map(({ number }) => number),
)
const boughtCount = computed(() => [...labels.values()].filter(isPrintable).length)
const hasUntried = computed(() => toBuy.value.some(({ orderId }) => !labels.has(orderId) && !refusals.has(orderId)))
const isPrintNext = computed(() => boughtCount.value > 0 && awaited.value.length === 0 && !hasUntried.value)

const servicesOf = (id: string) => quotes.quoteOf(id)?.services
const commonId = ref('')
/** An order that lacks the common service keeps its usual one. */
const serviceIdOf = (id: string) => serviceIds[id] ?? (commonId.value && serviceOf(servicesOf(id), commonId.value)?.id)
const prices = computed(() => toBuy.value.map(({ orderId: id }) => serviceOf(servicesOf(id), serviceIdOf(id))?.price))
const isQuoting = computed(() => toBuy.value.some(({ orderId }) => quotes.isLoading(orderId)))
const allServices = computed(() => {
  const names = new Map(toBuy.value.flatMap(({ orderId }) => servicesOf(orderId) ?? []).map((it) => [it.id, it.name]))
  return [...names].map(([value, text]) => ({ value, text }))
})
function chooseForAll(serviceId: string) {
  commonId.value = serviceId
  for (const id of openIds.value) serviceIds[id] = undefined
}

const buyAll = () =>
  buy(
    toBuy.value.map((parcel) => ({ ...parcel, serviceId: serviceIdOf(parcel.orderId) || undefined })),
    locationId.value,
  )

function corrected(id: string) {
  forget(id)
  quotes.forget(id)
}

const labelled = useLabelled()
function leaveForPapers() {
  labelled.value = { filter: '', ids: props.orders.map(({ id }) => id) }
  emit('done')
}

function close() {
  if (boughtCount.value > 0) emit('done')
  emit('close')
}
</script>

<template>
  <!-- No `submit`: scales end a weight with Enter, which must not buy. -->
  <FormDialog
    :title="$t('consoleLabels.buy.title')"
    :text="$t(`consoleLabels.buy.${testMode ? 'test' : 'text'}`)"
    width="3xl"
    :action="{ pending, userErrors, fault }"
    :persistent="labels.size > 0"
    uninterruptible
    @close="close"
  >
    <OrderReport v-slot="{ row }" :rows="rows">
      <fieldset
        v-if="row.isOpen"
        :disabled="pending"
        class="ml-auto flex min-w-0 flex-wrap items-center gap-2 max-sm:w-full"
      >
        <UButton
          v-if="row.tone === 'bad'"
          variant="link"
          size="sm"
          class="px-0 max-sm:w-full"
          @click="correctingId = row.id"
        >
          {{ $t('consoleOrders.correctAddress') }}
        </UButton>
        <UInput
          v-model="weights[row.id]"
          :aria-label="$t('consoleLabels.weightOf', { number: row.number })"
          inputmode="numeric"
          class="w-20"
        />
        {{ $t('consoleLabels.grams') }}
        <ServiceSelect
          :model-value="serviceIdOf(row.id)"
          :label="$t('consoleLabels.service.of', { number: row.number })"
          label-hidden
          :services="servicesOf(row.id)"
          :loading="quotes.isLoading(row.id)"
          class="min-w-0 max-sm:flex-1 sm:w-64"
          @update:model-value="serviceIds[row.id] = $event"
        />
      </fieldset>
    </OrderReport>
    <div v-show="openIds.length > 0 && !isPrintNext" class="grid gap-4 empty:hidden sm:grid-cols-2">
      <OriginSelect v-if="eligibleIds.length > 0" :order-ids="eligibleIds" @change="locationId = $event" />
      <SelectField
        v-if="allServices.length > 1 && toBuy.length > 1"
        :model-value="commonId"
        :label="$t('consoleLabels.service.all')"
        :options="[{ value: '', text: $t('consoleLabels.service.automatic') }, ...allServices]"
        @update:model-value="chooseForAll"
      />
    </div>
    <div role="status" class="text-sm">
      <p v-if="boughtCount + awaited.length > 0" class="text-base font-semibold text-highlighted">
        {{ $t('consoleLabels.progress', { n: boughtCount, total: orders.length }) }}
      </p>
      <TotalPrice
        v-if="toBuy.length > 0 && !isPrintNext && awaited.length === 0"
        :prices="prices"
        :loading="isQuoting"
      />
      <FaultNotice v-if="quotes.fault.value && toBuy.length > 0" :fault="quotes.fault.value" @retry="quotes.retry" />
      <p v-if="unweighed.length > 0" class="text-warning">
        {{ $t('consoleLabels.unweighed', { orders: unweighed.join(', ') }) }}
      </p>
    </div>
    <UProgress v-if="awaited.length > 0" :model-value="labels.size - awaited.length" :max="labels.size" />
    <CorrectAddress
      v-if="correctingId"
      :id="correctingId"
      :key="correctingId"
      @tried="correctingId && corrected(correctingId)"
      @close="correctingId = null"
    />
    <template #buttons>
      <QuietButton :disabled="pending" @click="close">
        {{ $t(labels.size > 0 ? 'console.done' : 'console.cancel') }}
      </QuietButton>
      <UButton
        v-if="toBuy.length > 0"
        v-bind="isPrintNext ? { color: 'neutral', variant: 'outline' } : {}"
        :loading="pending"
        :disabled="locationId === undefined || (isQuoting && commonId !== '')"
        @click="buyAll"
      >
        {{ $t(`consoleLabels.buy.${hasUntried ? 'confirm' : 'again'}`, toBuy.length) }}
      </UButton>
      <UButton
        v-if="boughtCount > 0 && !pending"
        v-bind="isPrintNext ? {} : { color: 'neutral', variant: 'outline' }"
        icon="i-lucide-printer"
        :to="{ name: 'console-orders-print', query: { list: 'labelled' } }"
        @click="leaveForPapers"
      >
        {{ $t('consoleLabels.print.papers', boughtCount) }}
      </UButton>
    </template>
  </FormDialog>
</template>
