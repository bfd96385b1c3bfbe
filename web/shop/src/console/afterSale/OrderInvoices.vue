<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useDownload } from '@/app/download'
import { useAction } from '@/graphql/useAction'
import { signedTotal } from '@/orders/signedTotal'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import { isSold } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { IssueInvoiceMutation } from './documents'
import { awaitsCreditNote } from './progress'
import { useInvoicing } from './useInvoicing'

type Invoice = ConsoleOrder['invoices'][number]

/** An order's invoice and credit notes, or the way to get a missing invoice. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()
const { t } = useI18n()
const { formatDate } = useFormat()
const invoicing = useInvoicing()
const { download, pending: downloading, failure } = useDownload()

const nameOf = ({ kind, number }: Invoice) => t(`consoleAfterSale.invoices.${kind}`, { number })
const dayOf = ({ issuedOn }: Invoice) => formatDate(`${issuedOn}T00:00:00Z`, { dateStyle: 'medium', timeZone: 'UTC' })
const filesOf = ({ pdfUrl, xmlUrl }: Invoice) => [
  { format: 'pdf', url: pdfUrl },
  ...(xmlUrl ? [{ format: 'xml', url: xmlUrl }] : []),
]

const isAsking = ref(false)
const isRequested = ref(false)
const action = useAction(IssueInvoiceMutation)

/** The name of the text about a document that does not exist yet. */
const missing = computed(() => {
  if (props.order.invoices.length > 0) return awaitsCreditNote(props.order) ? 'crediting' : null
  if (isRequested.value) return 'issuing'
  if (invoicing.value?.active === false) return 'inactive'
  if (props.order.amountHeld) return 'onCapture'
  return invoicing.value?.timing === 'SHIPMENT' && props.order.fulfillments.length === 0 ? 'onShipment' : 'none'
})

async function issue() {
  isRequested.value = (await action.run({ orderId: props.order.id })) !== null
  emit('tried')
  return isRequested.value
}
</script>

<template>
  <section v-if="order.invoices.length > 0 || isSold(order.status)" class="text-sm">
    <SectionHead :title="$t('consoleAfterSale.invoices.title')" class="text-base" />
    <ul v-if="order.invoices.length > 0" class="mb-2 divide-y divide-(--ui-border-muted) border-y border-default">
      <li
        v-for="invoice in order.invoices"
        :key="invoice.id"
        class="flex flex-wrap items-center gap-x-5 gap-y-1.5 py-2.5"
      >
        <span class="font-medium text-highlighted">{{ nameOf(invoice) }}</span>
        <MoneyText :value="signedTotal(invoice)" />
        <span class="text-muted">{{ dayOf(invoice) }}</span>
        <span v-if="invoice.correctsNumber" class="text-muted">
          {{ $t('consoleAfterSale.invoices.corrects', { number: invoice.correctsNumber }) }}
        </span>
        <span class="ml-auto flex gap-2">
          <SecondaryButton
            v-for="{ format, url } in filesOf(invoice)"
            :key="format"
            :aria-label="
              $t('consoleAfterSale.invoices.download', { name: nameOf(invoice), format: format.toUpperCase() })
            "
            :loading="downloading === url"
            size="sm"
            icon="i-lucide-download"
            @click="download(url, `${invoice.number}.${format}`)"
          >
            {{ $t(`consoleAfterSale.invoices.${format}`) }}
          </SecondaryButton>
        </span>
      </li>
    </ul>
    <p v-if="failure" role="alert" class="mb-2 text-error">{{ $t('consoleAfterSale.invoices.failed') }}</p>
    <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
      <p aria-live="polite" class="text-muted">{{ missing ? $t(`consoleAfterSale.invoices.${missing}`) : '' }}</p>
      <RouterLink
        v-if="missing === 'inactive' && can('SETTINGS_WRITE')"
        to="/console/settings/invoices"
        class="py-1 font-medium text-primary hover:underline"
      >
        {{ $t('consoleAfterSale.invoices.settings') }}
      </RouterLink>
      <SecondaryButton
        v-else-if="invoicing && (missing === 'none' || missing === 'onShipment') && can('ORDERS_WRITE')"
        size="sm"
        @click="isAsking = true"
      >
        {{ $t('consoleAfterSale.invoices.issue.action') }}
      </SecondaryButton>
    </div>
    <FormDialog
      v-if="isAsking"
      :title="$t('consoleAfterSale.invoices.issue.title')"
      :text="$t('consoleAfterSale.invoices.issue.text')"
      :confirm="$t('consoleAfterSale.invoices.issue.action')"
      :action="action"
      :submit="issue"
      @close="isAsking = false"
    />
  </section>
</template>
