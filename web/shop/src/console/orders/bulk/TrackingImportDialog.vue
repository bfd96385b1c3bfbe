<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import ShippingRun from './ShippingRun.vue'
import { MAX_FILE_KB, useTrackingFile } from './useTrackingFile'

/** Ships the orders of a tracking file, after a preview. */
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { carrier, choose, isUnreadable, short, preview, isChecking, error, retry } = useTrackingFile()
const picker = useTemplateRef('picker')
const fileName = ref('')

function pick(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  if (!file) return
  fileName.value = file.name
  void choose(file)
  // Otherwise, choosing the corrected file again would not be a change.
  input.value = ''
}

const checked = computed(() =>
  (preview.value?.rows ?? []).map((row) => ({
    ...row,
    status: row.status === 'READY' && short.value.has(row.orderId ?? '') ? 'SHORT_OF_STOCK' : row.status,
  })),
)
const rows = computed(() =>
  checked.value.map(({ line, orderId: id, orderNumber, recipient, tracking, status }) => ({
    id,
    line,
    number: orderNumber,
    detail: [recipient, tracking && `${tracking.carrier} ${tracking.number}`].filter(Boolean).join(' · '),
    text: t(`consoleOrders.bulk.status.${status}`),
    tone: status === 'READY' || status === 'ALREADY_SHIPPED' ? ('quiet' as const) : ('bad' as const),
    shipment:
      status === 'READY' && id && tracking
        ? {
            id,
            addressStamp: null,
            tracking: { carrier: tracking.carrier, number: tracking.number, url: tracking.url },
          }
        : null,
  })),
)
</script>

<template>
  <ShippingRun
    :title="$t('consoleOrders.import.action')"
    :rows="rows"
    :disabled="isChecking"
    @done="emit('done')"
    @close="emit('close')"
  >
    <UFormField :label="$t('consoleOrders.tracking.carrier')" :help="$t('consoleOrders.import.carrier')">
      <UInput v-model="carrier" maxlength="100" class="w-full" />
    </UFormField>
    <div class="flex flex-wrap items-center gap-x-3 gap-y-2 text-sm">
      <input
        ref="picker"
        type="file"
        accept=".csv,.tsv,.txt,.xlsx"
        hidden
        :aria-label="$t('consoleOrders.import.choose')"
        @change="pick"
      />
      <SecondaryButton icon="i-lucide-upload" @click="picker?.click()">
        {{ $t('consoleOrders.import.choose') }}
      </SecondaryButton>
      <span class="wrap-anywhere">{{ isChecking ? $t('console.loading') : fileName }}</span>
      <p class="w-full text-muted">{{ $t('consoleOrders.import.help') }}</p>
    </div>
    <p v-if="isUnreadable" role="alert" class="text-sm text-error">
      {{ $t('consoleOrders.import.unreadable', { max: MAX_FILE_KB }) }}
    </p>
    <FaultNotice v-else-if="error" :fault="error" @retry="retry" />
    <p v-for="{ message } in preview?.userErrors" :key="message" role="alert" class="text-sm text-error">
      {{ $t('console.errors.INVALID_TRACKING_FILE') }}
      <span lang="en">{{ message }}</span>
    </p>
  </ShippingRun>
</template>
