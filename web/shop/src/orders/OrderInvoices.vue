<script setup lang="ts">
import { useDownload } from '@/app/download'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import type { AfterSale } from './afterSale'
import OrderSection from './OrderSection.vue'
import { signedTotal } from './signedTotal'

defineProps<{ invoices: AfterSale['invoices']; token?: string }>()
const { formatDate } = useFormat()
const { download, pending, failure } = useDownload()
</script>

<template>
  <OrderSection :title="$t('orders.invoices.title')">
    <li v-for="invoice in invoices" :key="invoice.id" class="flex flex-wrap items-center gap-3 py-4">
      <div class="min-w-0 flex-1">
        <p class="font-medium text-highlighted">
          {{ $t(`orders.invoices.${invoice.kind}`, { number: invoice.number }) }}
        </p>
        <p class="mt-0.5 text-sm text-muted">
          {{ formatDate(invoice.issuedOn, { dateStyle: 'long', timeZone: 'UTC' }) }} ·
          <MoneyText :value="signedTotal(invoice)" />
        </p>
      </div>
      <UButton
        color="neutral"
        variant="outline"
        :aria-label="$t('orders.invoices.downloadOf', { number: invoice.number })"
        :loading="pending === invoice.pdfUrl"
        :disabled="pending !== null"
        @click="download(invoice.pdfUrl, `${invoice.number}.pdf`, token)"
      >
        {{ $t('orders.invoices.download') }}
      </UButton>
    </li>
    <template #below>
      <p v-if="failure" role="alert" class="text-sm text-error">{{ $t('orders.invoices.failed') }}</p>
    </template>
  </OrderSection>
</template>
