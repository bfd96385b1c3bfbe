<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useSession } from '@/account/useSession'
import LineDetails from '@/orders/LineDetails.vue'
import EditOrderDialog from '../edits/EditOrderDialog.vue'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import DecideReturnDialog from './DecideReturnDialog.vue'
import ReceiveReturnDialog from './ReceiveReturnDialog.vue'
import RefundReturnDialog from './RefundReturnDialog.vue'
import ReturnStatusTag from './ReturnStatusTag.vue'
import { stepsOf, wantedNames } from './steps'
import type { ConsoleReturn, Step } from './steps'
import { useOpenReturns } from './useReturns'

/** An order's returns, each with its next steps. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()
const catalogLanguage = useCatalogLanguage()

function nextSteps(request: ConsoleReturn) {
  const items: readonly ConsoleItem[] = props.order.items
  const hasUnshippedUnits = items.some((item) => item.unshippedQuantity > 0)
  const rank = (step: Step) => (step === 'exchange' && wantedNames(request) ? 0 : 1)
  return stepsOf(request, hasUnshippedUnits, can).sort((one, other) => rank(one) - rank(other))
}

const lineOf = (itemId: string): ConsoleItem | undefined => props.order.items.find(({ id }) => id === itemId)

const asked = shallowRef<{ request: ConsoleReturn; step: Step } | null>(null)
const listeners = { tried: () => emit('tried'), close: () => (asked.value = null) }

// The navigation's count follows at once.
const { refresh } = useOpenReturns()
watch(
  () => props.order.returns.map(({ status }) => status).join(),
  () => void refresh(),
)
</script>

<template>
  <section v-if="order.returns.length > 0">
    <SectionHead :title="$t('consoleReturns.title')" />
    <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="request in order.returns" :key="request.id" class="space-y-1.5 py-3 [overflow-wrap:anywhere]">
        <div class="flex flex-wrap items-baseline gap-x-5">
          <h3 class="font-medium text-highlighted">{{ $t('consoleReturns.name', { number: request.number }) }}</h3>
          <ReturnStatusTag
            :status="order.edits.some(({ returnId }) => returnId === request.id) ? 'EXCHANGED' : request.status"
          />
          <span v-if="request.reason !== 'OTHER'">{{ $t(`consoleReturns.reasons.${request.reason}`) }}</span>
          <TimeText :at="request.createdAt" class="ml-auto text-muted" />
        </div>
        <ul v-if="request.items.length > 0" class="text-toned">
          <li v-for="item in request.items" :key="item.itemId" class="flex flex-wrap gap-x-3">
            <span :lang="catalogLanguage">{{ item.quantity }} × {{ item.name }}</span>
            <span v-if="item.receivedQuantity > 0 || request.status === 'RECEIVED'" class="text-muted">
              {{ $t('consoleReturns.counts', { received: item.receivedQuantity, restocked: item.restockedQuantity }) }}
            </span>
            <LineDetails :line="lineOf(item.itemId)" class="w-full pl-6" />
            <span v-if="item.exchangeName" class="w-full pl-6 font-medium">
              {{ $t('consoleReturns.exchange.wanted', { name: item.exchangeName }) }}
            </span>
          </li>
        </ul>
        <p v-else class="text-muted">{{ $t('consoleReturns.noItems') }}</p>
        <template v-for="edit in order.edits" :key="edit.id">
          <p v-if="edit.returnId === request.id">
            <span class="text-muted">{{ $t('consoleReturns.exchange.for') }}:</span>
            {{ edit.added.map(({ quantity, name }) => `${quantity} × ${name}`).join(', ') }}
          </p>
        </template>
        <p v-if="request.comment" class="whitespace-pre-line">
          <span class="text-muted">{{ $t('consoleReturns.comment') }}:</span>
          {{ request.comment }}
        </p>
        <p v-if="request.staffMessage" class="whitespace-pre-line">
          <span class="text-muted">{{ $t('consoleReturns.message') }}:</span>
          {{ request.staffMessage }}
        </p>
        <div v-if="nextSteps(request).length > 0" class="flex flex-wrap gap-2 pt-1">
          <!-- Keyed by position, so that the focus stays on the button for the next step. -->
          <UButton
            v-for="(step, index) in nextSteps(request)"
            :key="index"
            :color="index === 0 ? 'primary' : 'neutral'"
            :variant="index === 0 ? 'solid' : 'outline'"
            size="sm"
            @click="asked = { request, step }"
          >
            {{ $t(`consoleReturns.${step}.action`) }}
          </UButton>
        </div>
      </li>
    </ul>
    <template v-if="asked">
      <ReceiveReturnDialog v-if="asked.step === 'receive'" :order="order" :request="asked.request" v-on="listeners" />
      <RefundReturnDialog
        v-else-if="asked.step === 'refund'"
        :order="order"
        :request="asked.request"
        v-on="listeners"
      />
      <EditOrderDialog v-else-if="asked.step === 'exchange'" :order="order" :request="asked.request" v-on="listeners" />
      <DecideReturnDialog v-else :order="order" :request="asked.request" :step="asked.step" v-on="listeners" />
    </template>
  </section>
</template>
