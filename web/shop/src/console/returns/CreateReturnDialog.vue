<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import { chosenItems, linesOf } from '../afterSale/quantities'
import type { Typed } from '../afterSale/quantities'
import QuantityPicker from '../afterSale/QuantityPicker.vue'
import { useFinish } from '../afterSale/useFinish'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import ActionDialog from '../parts/dialogs/ActionDialog.vue'
import { RequestReturnMutation } from './documents'

/** Requests a return on the customer's behalf. The return period does not apply. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const { t } = useI18n()
const finish = useFinish(emit)
const { run, pending, userErrors, fault } = useAction(RequestReturnMutation)

const REASONS = ['CHANGED_MIND', 'WRONG_SIZE', 'DAMAGED', 'WRONG_ITEM', 'NOT_AS_DESCRIBED', 'OTHER'] as const
const options = computed(() => REASONS.map((value) => ({ value, text: t(`consoleReturns.reasons.${value}`) })))

const lines = linesOf<ConsoleItem>(props.order.items, (item) => item.returnableQuantity, () => 0)
const typed = ref<Typed>({})
const items = computed(() => chosenItems(lines, typed.value))
const reason = ref('OTHER')
const comment = ref('')

async function confirm() {
  const known = REASONS.find((value) => value === reason.value)
  if (!items.value || !known) return
  const input = { orderId: props.order.id, items: items.value, reason: known, comment: comment.value.trim() || null }
  finish(await run(input), 'consoleReturns.create.done')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleReturns.create.title')"
    :text="$t('consoleReturns.create.text')"
    :confirm="$t('consoleReturns.create.action')"
    :disabled="!items?.length"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <QuantityPicker v-model="typed" :lines="lines" :legend="$t('consoleOrders.items')" />
    <SelectField v-model="reason" :label="$t('consoleOrders.reason')" :options="options" />
    <UFormField :label="$t('consoleReturns.comment')" :hint="$t('consoleOrders.optional')">
      <UTextarea v-model="comment" :rows="2" maxlength="1000" class="w-full" />
    </UFormField>
  </ActionDialog>
</template>
