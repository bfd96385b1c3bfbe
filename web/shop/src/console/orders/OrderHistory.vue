<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { isExchange } from '@/orders/current'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import { AddOrderNoteMutation, DeleteOrderNoteMutation } from '../afterSale/documents'
import EditLines from '../edits/EditLines.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { ResendOrderEmailMutation } from './documents'
import { useHistoryTexts } from './useHistoryTexts'
import type { ConsoleOrder, HistoryEntry } from './useOrders'

/** What happened to an order, newest first, with its notes and emails. */
const props = defineProps<{ order: ConsoleOrder; entries: readonly HistoryEntry[] }>()
const emit = defineEmits<{ tried: [] }>()

const text = ref('')
const deleting = ref<string | null>(null)
const resending = ref<string | null>(null)
const { dateTime } = useFormat()
const { can } = useSession()
const addition = useAction(AddOrderNoteMutation)
const deletion = useAction(DeleteOrderNoteMutation)
const resend = useAction(ResendOrderEmailMutation)
const textsOf = useHistoryTexts(() =>
  props.order.shippingMethod?.pickup ? 'pickup' : props.order.requiresShipping ? 'kinds' : 'digital',
)

const noteOf = (entry: HistoryEntry) =>
  props.order.notes?.find((note) => note.createdAt === entry.at && note.text === entry.text)
const editOf = ({ kind, at }: HistoryEntry) =>
  props.order.edits.find(({ createdAt }) => kind === 'order.edit' && createdAt === at)
const rows = computed(() =>
  props.entries.map((entry) => {
    const edit = editOf(entry)
    const kind = edit && isExchange(edit) ? 'order.exchange' : entry.kind
    return { ...entry, ...textsOf({ ...entry, kind }), noteId: noteOf(entry)?.id, edit }
  }),
)

async function add() {
  if (await addition.run({ orderId: props.order.id, text: text.value.trim() })) text.value = ''
  emit('tried')
}
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleOrders.history.title')" />
    <form v-if="can('ORDERS_WRITE')" class="mb-5 space-y-3" @submit.prevent="add">
      <UFormField :label="$t('consoleAfterSale.notes.label')" :help="$t('consoleAfterSale.notes.help')">
        <UTextarea v-model="text" :rows="2" maxlength="2000" class="w-full" />
      </UFormField>
      <ActionErrors domain="console" :errors="addition.userErrors.value" :fault="addition.fault.value" />
      <SecondaryButton type="submit" size="sm" :disabled="text.trim() === ''" :loading="addition.pending.value">
        {{ $t('consoleAfterSale.notes.add') }}
      </SecondaryButton>
    </form>
    <ol class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="(row, index) in rows" :key="rows.length - index" class="flex items-start justify-between gap-4 py-2.5">
        <div :id="`history-${index}`" class="wrap-anywhere">
          <p :class="row.kind.endsWith('.failed') ? 'text-error' : 'text-highlighted'">{{ row.sentence }}</p>
          <EditLines
            v-if="row.edit"
            :edit="row.edit"
            :items="order.items"
            class="my-1 border-l-2 border-accented pl-3 text-toned"
          />
          <p v-else-if="row.detail" class="my-1 border-l-2 border-accented pl-3 whitespace-pre-line text-toned">
            {{ row.detail }}
          </p>
          <time :datetime="row.at" class="text-xs text-muted">{{ dateTime(row.at) }}</time>
        </div>
        <div v-if="can('ORDERS_WRITE')" class="shrink-0">
          <SecondaryButton
            v-if="row.emailId"
            :aria-describedby="`history-${index}`"
            size="sm"
            @click="resending = row.emailId"
          >
            {{ $t('consoleOrders.history.resend.action') }}
          </SecondaryButton>
          <QuietButton
            v-else-if="row.noteId"
            :aria-label="$t('consoleAfterSale.notes.delete.action')"
            :aria-describedby="`history-${index}`"
            size="sm"
            icon="i-lucide-trash-2"
            @click="deleting = row.noteId"
          />
        </div>
      </li>
    </ol>
    <FormDialog
      v-if="resending"
      :title="$t('consoleOrders.history.resend.title')"
      :text="$t('consoleOrders.history.resend.text')"
      :confirm="$t('consoleOrders.history.resend.action')"
      :action="resend"
      :submit="() => resending && resend.run({ orderId: order.id, emailId: resending })"
      @tried="emit('tried')"
      @close="resending = null"
    />
    <FormDialog
      v-if="deleting"
      destructive
      :title="$t('consoleAfterSale.notes.delete.title')"
      :text="$t('consoleAfterSale.notes.delete.text')"
      :confirm="$t('consoleAfterSale.notes.delete.action')"
      :action="deletion"
      :submit="() => deleting && deletion.run({ id: deleting })"
      @tried="emit('tried')"
      @close="deleting = null"
    />
  </section>
</template>
