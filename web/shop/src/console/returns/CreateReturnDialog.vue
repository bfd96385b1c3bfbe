<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import SelectField from '@/ui/SelectField.vue'
import LocationSelect from '../afterSale/LocationSelect.vue'
import { lastOrigin } from '../afterSale/origins'
import { chosenItems, linesOf } from '../afterSale/quantities'
import type { Typed } from '../afterSale/quantities'
import QuantityPicker from '../afterSale/QuantityPicker.vue'
import UncollectedNotice from '../afterSale/UncollectedNotice.vue'
import EditOrderDialog from '../edits/EditOrderDialog.vue'
import { lacksEmail } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import RefundReturnDialog from './RefundReturnDialog.vue'
import { useNewReturn } from './useNewReturn'

/** Opens a return for the customer, and leads on to its refund or exchange if the items are back. The return period does not apply. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const listeners = { tried: () => emit('tried'), close: () => emit('close') }
const { t } = useI18n()
const { can } = useSession()
const { opened, advance, ...action } = useNewReturn()

const REASONS = ['CHANGED_MIND', 'WRONG_SIZE', 'DAMAGED', 'WRONG_ITEM', 'NOT_AS_DESCRIBED', 'OTHER'] as const
const options = computed(() => REASONS.map((value) => ({ value, text: t(`consoleReturns.reasons.${value}`) })))
const outcomes = computed(() =>
  ['expect', 'refund', 'exchange'].map((value) => ({ value, label: t(`consoleReturns.create.outcomes.${value}`) })),
)

const lines = linesOf<ConsoleItem>(
  props.order.items,
  (item) => item.returnableQuantity,
  () => 0,
)
const typed = ref<Typed>(lines.length === 1 && lines[0] ? { [lines[0].itemId]: '1' } : {})
const items = computed(() => chosenItems(lines, typed.value))
const reason = ref('OTHER')
const comment = ref('')
const outcome = ref('expect')
const message = ref('')
const restock = ref(true)
const locationId = ref(lastOrigin(props.order.fulfillments))
const isExpected = computed(() => outcome.value === 'expect')
const effect = computed(() => {
  if (!isExpected.value) return 'consoleReturns.create.received'
  return lacksEmail(props.order) ? 'consoleOrders.noEmail' : 'consoleReturns.approve.text'
})

async function confirm() {
  const known = REASONS.find((value) => value === reason.value)
  if (!items.value || !known) return
  const input = { orderId: props.order.id, items: items.value, reason: known, comment: comment.value.trim() || null }
  const goal = isExpected.value
    ? { status: 'APPROVED' as const, message: message.value.trim() || null }
    : { status: 'RECEIVED' as const, restock: restock.value, locationId: (restock.value && locationId.value) || null }
  const reached = await advance(input, goal)
  emit('tried')
  // A received return leads on to the next dialog.
  return reached?.status === 'APPROVED'
}
</script>

<template>
  <template v-if="opened?.status === 'RECEIVED'">
    <RefundReturnDialog v-if="outcome === 'refund'" :order="order" :request="opened" v-on="listeners" />
    <EditOrderDialog v-else :order="order" :request="opened" v-on="listeners" />
  </template>
  <FormDialog
    v-else
    :title="$t('consoleAfterSale.actions.return')"
    :text="$t('consoleReturns.create.text')"
    :confirm="$t(`consoleReturns.create.${isExpected ? 'action' : 'continue'}`)"
    :success="$t('consoleReturns.create.done')"
    :disabled="!items?.length"
    :action="action"
    :submit="confirm"
    @close="emit('close')"
  >
    <fieldset :disabled="opened !== null" class="min-w-0 space-y-5">
      <QuantityPicker v-model="typed" :lines="lines" :legend="$t('consoleOrders.items')" />
      <SelectField v-model="reason" :label="$t('consoleOrders.reason')" :options="options" />
      <UFormField :label="$t('consoleReturns.comment')" :hint="$t('consoleOrders.optional')">
        <UTextarea v-model="comment" :rows="1" autoresize maxlength="1000" class="w-full" />
      </UFormField>
      <URadioGroup
        v-if="can('REFUNDS_WRITE')"
        v-model="outcome"
        :legend="$t('consoleReturns.create.outcome')"
        :items="outcomes"
      />
    </fieldset>
    <UFormField v-if="isExpected" :label="$t('consoleReturns.message')" :hint="$t('consoleOrders.optional')">
      <UTextarea v-model="message" :rows="1" autoresize maxlength="1000" class="w-full" />
    </UFormField>
    <UCheckbox v-else v-model="restock" :label="$t('consoleAfterSale.restock')" />
    <LocationSelect v-if="!isExpected && restock" v-model="locationId" :label="$t('consoleAfterSale.restockAt')" />
    <UncollectedNotice v-if="items" :order="order" :items="items" />
    <p role="status" class="rounded bg-muted p-3 text-sm">{{ $t(effect) }}</p>
  </FormDialog>
</template>
