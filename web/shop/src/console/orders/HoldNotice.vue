<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CapturePaymentMutation } from '../payments/documents'
import type { ConsoleOrder } from './useOrders'

/** Says what is held on the customer's card and until when, and offers to charge it. */
const props = defineProps<{ order: ConsoleOrder; held: Money }>()
const emit = defineEmits<{ tried: [] }>()
const { money, dateTime } = useFormat()
const { can } = useSession()
const action = useAction(CapturePaymentMutation)
const isAsking = ref(false)

const hold = computed(() => props.order.payments?.find((payment) => payment.hold)?.hold)
const capture = () => action.run({ orderId: props.order.id }).finally(() => emit('tried'))
</script>

<template>
  <div class="flex flex-wrap items-center gap-3 rounded border border-default p-3 text-sm">
    <p class="min-w-48 flex-1">
      <strong class="block font-medium text-highlighted">
        {{ $t('consoleOrders.hold.name', { amount: money(held) }) }}
      </strong>
      <template v-if="hold">
        {{
          $t(`consoleOrders.hold.${hold.capturing ? 'capturing' : 'text'}`, {
            until: dateTime(hold.expiresAt),
            at: dateTime(hold.captureAt),
          })
        }}
      </template>
    </p>
    <SecondaryButton v-if="can('ORDERS_WRITE')" size="sm" @click="isAsking = true">
      {{ $t('consoleOrders.hold.action') }}
    </SecondaryButton>
    <FormDialog
      v-if="isAsking"
      :title="$t('consoleOrders.hold.title', { amount: money(held) })"
      :text="$t('consoleOrders.hold.effect')"
      :confirm="$t('consoleOrders.hold.action')"
      :success="$t('consoleOrders.hold.done')"
      :action="action"
      :submit="capture"
      @close="isAsking = false"
    />
  </div>
</template>
