<script setup lang="ts">
import { ref } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import type { useOrder } from './useOrder'

/** Confirms cancelling an order. */
const props = defineProps<{ orderId: string; cancellation: ReturnType<typeof useOrder>['cancellation'] }>()
const open = defineModel<boolean>('open', { required: true })

const reason = ref('')
const { run, pending, userErrors, fault } = props.cancellation

async function cancel() {
  const payload = await run({ id: props.orderId, reason: reason.value.trim() || null })
  if (payload) open.value = false
}
</script>

<template>
  <UModal v-model:open="open" :title="$t('orders.cancel.title')" :description="$t('orders.cancel.text')">
    <template #body>
      <form class="space-y-5" @submit.prevent="cancel">
        <UFormField :label="$t('orders.cancel.reason')" :hint="$t('ui.optional')">
          <UTextarea v-model="reason" :rows="2" :maxlength="500" class="w-full" />
        </UFormField>
        <ActionErrors :errors="userErrors" :fault="fault" domain="orders" />
        <div class="flex flex-wrap justify-end gap-3">
          <UButton color="neutral" variant="outline" size="lg" @click="open = false">
            {{ $t('orders.cancel.keep') }}
          </UButton>
          <UButton type="submit" color="error" size="lg" :loading="pending">{{ $t('orders.cancel.confirm') }}</UButton>
        </div>
      </form>
    </template>
  </UModal>
</template>
