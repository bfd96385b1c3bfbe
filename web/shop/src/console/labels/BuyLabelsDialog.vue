<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import { useErrorText } from '@/ui/useErrorText'
import OriginSelect from '../afterSale/OriginSelect.vue'
import OrderReport from '../orders/bulk/OrderReport.vue'
import { weightGrams, whyNoLabel, whyNotShipped } from '../orders/bulk/packing'
import type { OrderToShip } from '../orders/bulk/packing'
import { isShippable } from '../orders/outcomes'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import type { Tone } from '../parts/values/tones'
import CorrectAddress from './CorrectAddress.vue'
import { hasFailed, isInProgress, isPrintable, readWeightGrams } from './labels'
import PrintLabels from './PrintLabels.vue'
import { useLabels } from './useLabels'

/** Buys and prints a label for each order, in the sequence of `orders`. With `reprint`, it only prints their newest labels. */
const props = defineProps<{ orders: readonly OrderToShip[]; testMode?: boolean; reprint?: boolean }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { shop } = useShop()
const textOf = useErrorText('console')

const known = props.orders.flatMap((order) => {
  const last = order.labels?.at(-1)
  if (last && isInProgress(last)) return [[order.id, last] as const]
  // The label of an earlier parcel must not be printed in place of the next one.
  const needsLabel = !props.reprint && isShippable(order)
  const label = needsLabel ? last && hasFailed(last) && last : order.labels?.findLast(isPrintable)
  return label ? [[order.id, label] as const] : []
})
const { buy, forget, labels, refusals, awaited, pending, userErrors, fault } = useLabels(known)

const obstacleOf = (order: OrderToShip) =>
  props.reprint ? 'NO_LABEL' : (whyNoLabel(order) ?? whyNotShipped(order, shop.value))
const eligibleIds = props.orders.filter((order) => !obstacleOf(order)).map(({ id }) => id)
const weights = reactive(Object.fromEntries(props.orders.map((order) => [order.id, String(weightGrams(order) || '')])))
const gramsOf = (id: string) => readWeightGrams(weights[id] ?? '')
const locationId = ref<string | null | undefined>(null)
const correctingId = ref<string | null>(null)

function stateOf(order: OrderToShip): { text: string; tone: Tone; isOpen?: boolean } {
  const [label, refusal, obstacle] = [labels.get(order.id), refusals.get(order.id), obstacleOf(order)]
  const withMessage = (key: string) =>
    [t(`consoleLabels.notices.${key}.name`), label?.message].filter(Boolean).join(': ')
  if (label && isInProgress(label)) return { text: withMessage(label.status), tone: 'busy' }
  if (label && isPrintable(label)) return { text: t('consoleLabels.bought'), tone: 'good' }
  if (label?.status === 'BOUGHT') return { text: withMessage('UNUSED'), tone: 'bad' }
  if (obstacle) return { text: t(`consoleOrders.bulk.status.${obstacle}`), tone: 'bad' }
  if (refusal || label) return { text: refusal ? textOf(refusal) : withMessage('FAILED'), tone: 'bad', isOpen: true }
  return { text: '', tone: 'quiet', isOpen: true }
}

const rows = computed(() =>
  props.orders.map((order) => ({
    id: order.id,
    number: order.number,
    detail: order.shippingAddress?.fullName,
    ...stateOf(order),
  })),
)
const toBuy = computed(() => rows.value.filter(({ id, isOpen }) => isOpen && gramsOf(id)))
const unweighed = computed(() =>
  rows.value.filter(({ id, isOpen }) => isOpen && !gramsOf(id)).map(({ number }) => number),
)
const printable = computed(() => props.orders.flatMap(({ id }) => labels.get(id) ?? []).filter(isPrintable))
const isDone = computed(() => toBuy.value.length + awaited.value.length === 0)

const buyAll = () =>
  buy(
    toBuy.value.map(({ id }) => ({ orderId: id, weightGrams: gramsOf(id) })),
    locationId.value,
  )

function close() {
  if (!props.reprint && printable.value.length > 0) emit('done')
  emit('close')
}
</script>

<template>
  <!-- No `submit`: scales end a weight with Enter, which must not buy. -->
  <FormDialog
    :title="$t(`consoleLabels.${reprint ? 'reprint' : 'buy'}.title`)"
    :text="$t(`consoleLabels.${reprint ? 'reprint.text' : testMode ? 'buy.test' : 'buy.text'}`)"
    width="3xl"
    :action="{ pending, userErrors, fault }"
    :persistent="labels.size > 0"
    uninterruptible
    @close="close"
  >
    <OrderReport v-slot="{ row }" :rows="rows">
      <span v-if="row.isOpen" class="ml-auto flex items-center gap-2">
        <UButton v-if="row.tone === 'bad'" variant="link" size="sm" :disabled="pending" @click="correctingId = row.id">
          {{ $t('consoleOrders.correctAddress') }}
        </UButton>
        <UInput
          v-model="weights[row.id]"
          :aria-label="$t('consoleLabels.weightOf', { number: row.number })"
          :disabled="pending"
          inputmode="numeric"
          size="sm"
          class="w-20"
        />
        {{ $t('consoleLabels.grams') }}
      </span>
    </OrderReport>
    <OriginSelect v-if="eligibleIds.length > 0" :order-ids="eligibleIds" @change="locationId = $event" />
    <div role="status" class="text-sm">
      <p class="font-medium text-highlighted">
        {{ $t('consoleLabels.progress', { n: printable.length, total: orders.length }) }}
      </p>
      <p v-if="unweighed.length > 0" class="text-warning">
        {{ $t('consoleLabels.unweighed', { orders: unweighed.join(', ') }) }}
      </p>
    </div>
    <UProgress v-if="awaited.length > 0" :model-value="labels.size - awaited.length" :max="labels.size" />
    <CorrectAddress
      v-if="correctingId"
      :id="correctingId"
      :key="correctingId"
      @tried="correctingId && forget(correctingId)"
      @close="correctingId = null"
    />
    <template #buttons>
      <QuietButton :disabled="pending" @click="close">
        {{ $t(labels.size > 0 ? 'console.done' : 'console.cancel') }}
      </QuietButton>
      <SecondaryButton
        v-if="isDone && printable.length > 0"
        :to="{ name: 'console-orders-print', query: { list: 'parcels' } }"
      >
        {{ $t('consoleOrders.print.slips') }}
      </SecondaryButton>
      <PrintLabels :labels="printable" :primary="isDone" />
      <UButton v-if="toBuy.length > 0" :loading="pending" :disabled="locationId === undefined" @click="buyAll">
        {{ $t('consoleLabels.buy.confirm', toBuy.length) }}
      </UButton>
    </template>
  </FormDialog>
</template>
