<script setup lang="ts">
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import type { ConsoleOrder } from '../orders/useOrders'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { DismissLabelProblemMutation } from './documents'
import { isInProgress, noticesOf } from './labels'
import VoidLabel from './VoidLabel.vue'

/** An order's pending and failed labels, and those that need attention. */
defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()
const { run, pending, userErrors, fault } = useAction(DismissLabelProblemMutation)
const dismiss = (id: string) => run({ id }).then(() => emit('tried'))
</script>

<template>
  <div
    v-for="{ label, kind } in noticesOf(order)"
    :key="label.id"
    class="flex flex-wrap items-center gap-3 rounded border p-3 text-sm"
    :class="isInProgress(label) ? 'border-default' : 'border-warning'"
  >
    <p role="status" class="grow basis-80 wrap-anywhere">
      <strong class="block font-medium text-highlighted">{{ $t(`consoleLabels.notices.${kind}.name`) }}</strong>
      <span class="block">{{ label.message }}</span>
      <span class="text-muted">{{ $t(`consoleLabels.notices.${kind}.text`) }}</span>
    </p>
    <template v-if="can('ORDERS_WRITE')">
      <VoidLabel v-if="kind === 'UNUSED' && label.status === 'BOUGHT'" :id="label.id" @tried="emit('tried')" />
      <SecondaryButton v-if="label.needsAttention" size="sm" :loading="pending" @click="dismiss(label.id)">
        {{ $t('consoleLabels.dismiss') }}
      </SecondaryButton>
    </template>
  </div>
  <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
</template>
