<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import DestinationSelect from '../afterSale/DestinationSelect.vue'
import type { Destination } from '../afterSale/payout'
import PayoutNote from '../afterSale/PayoutNote.vue'
import { usePreview } from '../afterSale/usePreview'
import type { DraftProduct } from '../drafts/draftForm'
import ProductSummary from '../drafts/ProductSummary.vue'
import { useProductSearch } from '../drafts/useDrafts'
import { hasBalance, isPaidDirectly, lacksEmail } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import { useReading } from '../parts/data/useReading'
import { wantedNames } from '../returns/steps'
import type { ConsoleReturn } from '../returns/steps'
import { EditOrderMutation, OrderEditPreviewQuery, SwapVariantsQuery } from './documents'
import { changesOf, newRow, quantityOf, removedUnits, rowsOf, shippingChangeOf, withUnit } from './editForm'
import type { Row } from './editForm'
import EditLines from './EditLines.vue'
import EditRow from './EditRow.vue'

/** Edits an order's unshipped units, or exchanges those of a return (`request`), at the difference that its preview shows. */
const props = defineProps<{ order: ConsoleOrder; request?: ConsoleReturn }>()

const read = useReading()
const { t } = useI18n()
const { money } = useFormat()
const { can } = useSession()
const action = useAction(EditOrderMutation)
const mode = props.request ? 'exchange' : 'edit'
const currency = props.order.balanceDue.currencyCode

// Read once, so that a retry after a lost response is the same request.
const returned = props.request ? rowsOf(props.order.items, props.request) : []
const rows = ref(props.request ? [] : rowsOf(props.order.items))
const shipping = ref('')
/** Whether the proposal is a refund that this user may not give. */
const isWithheld = ref(false)
const destination = ref<Destination>('')
const notifyCustomer = ref(true)

const search = ref('')
const products = useProductSearch(search)

const edit = computed(() => {
  const changes = changesOf(rows.value, currency, shipping.value.trim() || (isWithheld.value ? '0' : ''))
  return changes && { orderId: props.order.id, returnId: props.request?.id, adjustShipping: !props.request, ...changes }
})
const { preview, errors, fault, loading, reload } = usePreview(
  () => edit.value,
  async (input) => (await read(OrderEditPreviewQuery, { input })).orderEditPreview,
)
const proposed = computed(() => preview.value?.proposedShippingChange)
const lacksProposal = computed(() => !props.request && preview.value && !proposed.value)
const refunds = computed(() => preview.value !== null && !isZero(preview.value.refund.amount))
const discountNotes = computed(() =>
  (['unearned', 'missed'] as const).flatMap((kind) =>
    (preview.value?.[`${kind}Discounts`] ?? []).map(({ name, code, amount }) =>
      t(`consoleEdits.${kind}`, { name: name ?? code ?? t('consoleEdits.discount'), amount: money(amount) }),
    ),
  ),
)

watch(preview, (loaded) => {
  if (loaded) isWithheld.value = Number(loaded.proposedShippingChange?.amount) < 0 && !can('REFUNDS_WRITE')
})

function change(changed: Row[]) {
  rows.value = changed
  action.userErrors.value = []
}

const update = (row: Row, fields: Partial<Row>) =>
  change(rows.value.map((it) => (it.key === row.key ? { ...it, ...fields } : it)))
const remove = (row: Row) =>
  row.item ? update(row, { typed: '0' }) : change(rows.value.filter(({ key }) => key !== row.key))

function swap(row: Row, variant: DraftProduct) {
  remove(row)
  change([...rows.value, newRow(variant, quantityOf(row) ?? row.before, row)])
}

// An exchange starts with the variants that the customer asked for, if they are still for sale.
for (const row of returned) {
  const id = props.request?.items.find(({ itemId }) => itemId === row.key)?.exchangeProductId
  if (!id) continue
  const { data } = useQuery({ query: SwapVariantsQuery, variables: { id }, requestPolicy: 'network-only' })
  const wanted = () => data.value?.product?.group?.variants.find((variant) => variant.id === id && !variant.draft)
  watch(wanted, (variant) => variant && swap(row, variant), { once: true })
}

async function confirm() {
  if (!edit.value || !preview.value) return
  const { amount, currencyCode } = preview.value.difference
  const payload = await action.run({
    ...edit.value,
    expectedDifference: { amount, currencyCode },
    destination: (refunds.value && destination.value) || null,
    recordLater: isPaidDirectly(props.order),
    notifyCustomer: notifyCustomer.value,
  })
  if (action.userErrors.value.length > 0) void reload()
  return payload
}
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t(`consoleEdits.${mode}.title`, { number: (request ?? order).number })"
    :text="$t(`consoleEdits.${mode}.text`)"
    :confirm="$t(`consoleEdits.${mode}.confirm`)"
    :success="$t(`consoleEdits.${mode}.done`)"
    :disabled="!preview"
    :errors="errors.length > 0 ? errors : undefined"
    :action="action"
    :submit="confirm"
  >
    <p v-if="request && wantedNames(request)" class="text-sm font-medium">
      {{ $t('consoleReturns.exchange.wanted', { name: wantedNames(request) }) }}
    </p>
    <SearchPicker
      v-slot="{ item }"
      v-model:search="search"
      name="add"
      :label="$t('consoleDrafts.addProduct')"
      :placeholder="$t('consoleDrafts.productHint')"
      :results="{ ...products, rows: products.rows.filter(({ giftCard }) => !giftCard) }"
      @pick="change(withUnit(rows, $event))"
    >
      <ProductSummary :product="item" />
    </SearchPicker>
    <div v-if="returned.length + rows.length > 0" class="divide-y divide-(--ui-border-muted) border-y border-default">
      <EditRow
        v-for="row in returned"
        :key="row.key"
        :row="row"
        :currency="currency"
        returned
        @swap="swap(row, $event)"
      />
      <EditRow
        v-for="row in rows"
        :key="row.key"
        :row="row"
        :currency="currency"
        :removed="removedUnits(rows, row.product?.id)"
        @update="update(row, $event)"
        @remove="remove(row)"
        @swap="swap(row, $event)"
      />
    </div>
    <UFormField
      :label="$t('consoleEdits.shippingChange', { currency })"
      :description="$t('consoleEdits.shippingHelp')"
      :help="
        proposed
          ? $t(`consoleEdits.${isWithheld ? 'withheld' : 'proposed'}`, { amount: money(proposed) })
          : lacksProposal
            ? $t('consoleEdits.noProposal')
            : undefined
      "
      :error="shippingChangeOf(shipping, currency) === null && $t('consoleEdits.invalidShipping')"
    >
      <UInput v-model="shipping" autocomplete="off" class="w-32" @update:model-value="action.userErrors.value = []" />
    </UFormField>
    <FaultNotice v-if="fault" :fault="fault" @retry="reload" />
    <div v-else-if="errors.length === 0" role="status" class="min-h-28 space-y-2 rounded bg-muted p-3 text-sm">
      <template v-if="preview">
        <EditLines :edit="preview" :items="order.items" />
        <p v-if="order.amountHeld" class="text-muted">
          {{ $t('consoleEdits.held', { amount: money(order.amountHeld) }) }}
        </p>
        <p v-if="hasBalance(order)" class="flex justify-between gap-4">
          {{ $t('consoleEdits.dueBefore') }}
          <MoneyText :value="order.balanceDue" class="figures" />
        </p>
        <p class="flex justify-between gap-4 font-semibold text-highlighted">
          {{ $t(`consoleEdits.${refunds ? 'refund' : 'due'}`) }}
          <MoneyText :value="refunds ? preview.refund : preview.balanceDue" class="figures" />
        </p>
        <PayoutNote :order="order" :amount="preview.refund" :destination="destination" />
      </template>
      <p v-else>{{ $t(loading ? 'consoleAfterSale.preview.loading' : `consoleEdits.${mode}.empty`) }}</p>
    </div>
    <p v-for="note in discountNotes" :key="note" role="status" class="text-sm text-warning">{{ note }}</p>
    <DestinationSelect v-if="refunds" v-model="destination" :order="order" />
    <UCheckbox
      v-if="!lacksEmail(order)"
      v-model="notifyCustomer"
      :label="$t('consoleEdits.notify')"
      :description="$t('consoleEdits.notifyText')"
    />
  </FormDialog>
</template>
