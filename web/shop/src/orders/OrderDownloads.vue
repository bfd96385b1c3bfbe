<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { fileSize } from '@/ui/fileSize'
import { useFormat } from '@/ui/useFormat'
import type { AfterSale } from './afterSale'
import { SetDownloadConsentMutation } from './documents'
import { hasUnpaidFiles, takesConsent } from './downloads'
import OrderSection from './OrderSection.vue'

/** An order's files. Until it is paid, it asks for the consent, which an order that staff entered lacks. */
const props = defineProps<{ order: AfterSale & { awaitingPayment: boolean }; token?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { date, textRegion } = useFormat()
const { run, userErrors, fault } = useAction(SetDownloadConsentMutation)

const needsConsent = computed(() => props.order.items.some(takesConsent))
const productOf = (itemId: string) => props.order.items.find(({ id }) => id === itemId)?.name

async function decide(consent: unknown) {
  await run({ orderId: props.order.id, consent: consent === true, token: props.token })
  emit('changed')
}
</script>

<template>
  <OrderSection :title="$t('orders.downloads.title')" class="max-w-prose">
    <li v-for="file in order.downloads" :key="file.fileId" class="py-3">
      <a
        :href="file.url"
        class="inline-flex items-center gap-2 py-1 font-medium text-primary underline underline-offset-4"
      >
        <UIcon name="i-lucide-download" class="size-5 shrink-0" />
        {{ file.name }}
      </a>
      <p class="text-sm text-muted">{{ productOf(file.itemId) }} · {{ fileSize(file.sizeBytes, textRegion) }}</p>
    </li>
    <li v-if="!order.downloads?.length" class="py-3 text-muted">
      {{ $t(order.downloads ? 'orders.downloads.unpaid' : 'orders.downloads.unavailable') }}
    </li>
    <li v-else-if="hasUnpaidFiles(order)" class="py-3 text-muted">{{ $t('orders.downloads.further') }}</li>
    <template #below>
      <UCheckbox
        v-if="needsConsent && order.awaitingPayment"
        :model-value="Boolean(order.downloadConsentAt)"
        :label="$t('checkout.downloadConsent')"
        @update:model-value="decide"
      />
      <p v-else-if="needsConsent && order.downloadConsentAt" class="text-sm text-muted">
        {{ $t('orders.downloads.consented', { date: date(order.downloadConsentAt) }) }}
      </p>
      <ActionErrors :errors="userErrors" :fault="fault" domain="orders" class="mt-3" />
    </template>
  </OrderSection>
</template>
