<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useSession } from '@/account/useSession'
import ActorName from '../parts/audit/ActorName.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { AdjustStockMutation } from './documents'
import { useStockHistory } from './useProducts'

/** A variant's available quantity, a form to adjust it, and the adjustment history. */
const props = defineProps<{ id: string; quantity: number; backordered: number }>()
const { can } = useSession()
const { t } = useI18n()
const toast = useToast()

const PAGE = 10
const count = ref(PAGE)
const history = useStockHistory(() => props.id, count)
const { run, pending, userErrors, fault } = useAction(AdjustStockMutation)

const mode = ref<'change' | 'setTo'>('change')
const amount = ref<number | null>(null)
const reason = ref('')

const current = computed(() => history.stockQuantity.value ?? props.quantity)
const after = computed(() => {
  if (amount.value === null) return null
  return mode.value === 'setTo' ? amount.value : current.value - props.backordered + amount.value
})
const isValid = computed(() => {
  if (after.value === null || reason.value.trim() === '') return false
  // A delivery may cover only some of the backorders.
  const before = current.value - props.backordered
  return after.value !== before && after.value >= Math.min(before, 0)
})

/** The stock history stores an account as its bare id. */
const actorOf = (stored: string) => (stored.includes(':') ? stored : `user:${stored}`)

async function adjust() {
  if (!isValid.value || amount.value === null) return
  const done = await run({
    productId: props.id,
    [mode.value]: amount.value,
    // The server rejects the quantity if stock has changed since it was shown.
    expectedStock: mode.value === 'setTo' ? current.value : null,
    reason: reason.value.trim(),
  })
  if (done) {
    toast.add({ title: t('consoleProducts.stock.done'), icon: 'i-lucide-check' })
    amount.value = null
    reason.value = ''
  }
  // A rejection may mean that the stock shown is outdated. A request without a response is retried unchanged.
  if (!fault.value) await history.retry()
}
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleProducts.stock.title')">
      <p class="text-heading font-semibold text-highlighted">{{ current }}</p>
    </SectionHead>
    <p v-if="backordered > 0" class="mb-3 text-sm font-medium text-warning">
      {{ $t('consoleProducts.stock.backordered', { n: backordered }) }}
    </p>
    <form v-if="can('CATALOGUE_WRITE')" class="space-y-4 rounded-md bg-muted p-4" @submit.prevent="adjust">
      <div
        class="grid grid-cols-2 gap-1 rounded-md bg-elevated p-1 text-sm"
        role="radiogroup"
        :aria-label="$t('consoleProducts.stock.how')"
      >
        <label
          v-for="option in ['change', 'setTo'] as const"
          :key="option"
          class="cursor-pointer rounded px-3 py-1.5 text-center has-focus-visible:outline-2 has-focus-visible:outline-primary"
          :class="mode === option ? 'bg-default font-medium text-highlighted' : 'text-toned'"
        >
          <input v-model="mode" type="radio" name="stock-change" class="sr-only" :value="option" />
          {{ $t(`consoleProducts.stock.${option}`) }}
        </label>
      </div>
      <div class="grid grid-cols-[10rem_1fr] items-end gap-3">
        <UFormField :label="$t(`consoleProducts.stock.${mode}Label`)">
          <UInputNumber v-model="amount" :min="mode === 'setTo' ? 0 : -current" class="w-full" />
        </UFormField>
        <p class="pb-1.5 text-sm text-muted" role="status">
          <template v-if="after !== null">{{ $t('consoleProducts.stock.after', { n: Math.max(after, 0) }) }}</template>
        </p>
      </div>
      <p v-if="mode === 'setTo'" class="text-sm text-muted">{{ $t('consoleProducts.stock.setToHelp') }}</p>
      <UFormField :label="$t('consoleProducts.stock.reason')" required>
        <UInput v-model="reason" maxlength="500" class="w-full" :placeholder="$t('consoleProducts.stock.reasonHint')" />
      </UFormField>
      <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
      <UButton type="submit" color="neutral" :loading="pending" :disabled="!isValid">
        {{ $t('consoleProducts.stock.adjust') }}
      </UButton>
    </form>

    <h3 class="mt-6 mb-2 text-sm font-medium text-muted">{{ $t('consoleProducts.stock.history') }}</h3>
    <FaultNotice v-if="history.error.value" :fault="history.error.value" @retry="history.retry" />
    <p v-else-if="!history.fetching.value && history.changes.value.length === 0" class="text-sm text-muted">
      {{ $t('consoleProducts.stock.noHistory') }}
    </p>
    <ol v-else class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li
        v-for="change in history.changes.value"
        :key="change.id"
        class="grid grid-cols-[3.5rem_1fr_auto] gap-x-3 py-2"
      >
        <span class="figures font-medium" :class="change.change < 0 ? 'text-warning' : 'text-success'">
          {{ change.change > 0 ? '+' : '−' }}{{ Math.abs(change.change) }}
        </span>
        <span class="[overflow-wrap:anywhere]">
          {{ change.reason }}
          <span class="figures text-muted">→ {{ change.stockQuantity }}</span>
          <ActorName
            v-if="change.actor && !['seed', 'orders'].includes(change.actor)"
            :actor="actorOf(change.actor)"
            class="block w-fit text-muted"
          />
        </span>
        <TimeText :at="change.at" class="text-muted" />
      </li>
    </ol>
    <UButton v-if="history.hasMore.value" class="mt-2" color="neutral" variant="ghost" size="sm" @click="count += PAGE">
      {{ $t('consoleProducts.stock.more') }}
    </UButton>
  </section>
</template>
