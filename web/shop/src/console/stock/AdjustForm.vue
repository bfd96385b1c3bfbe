<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SelectField from '@/ui/SelectField.vue'
import { levelAt, MAX_UNITS } from './count'
import type { Variant } from './count'
import { AdjustOnHandMutation, CountStockMutation } from './documents'
import { useLocations } from './useLocations'

/** Counts one variant, or adds or removes units. */
const props = defineProps<{ variant: Variant }>()
const emit = defineEmits<{ attempted: [] }>()
const { t } = useI18n()
const toast = useToast()
const { locations, options, hasSeveral } = useLocations()
const actions = { count: useAction(CountStockMutation), change: useAction(AdjustOnHandMutation) }

const mode = ref<keyof typeof actions>('count')
const action = computed(() => actions[mode.value])
const locationId = ref(props.variant.stock?.levels[0]?.locationId ?? '')
const amount = ref<number | null>(null)
const reason = ref('')
// A counted figure must not become a number of units to add.
watch(mode, () => (amount.value = null))

const onHand = computed(() => levelAt(props.variant, locationId.value).onHand)
const after = computed(() => {
  if (typeof amount.value !== 'number') return null
  const change = mode.value === 'count' ? amount.value - onHand.value : amount.value
  const isOnline = locations.value.find(({ id }) => id === locationId.value)?.sellsOnline ?? true
  return { onHand: onHand.value + change, available: (props.variant.stock?.available ?? 0) + (isOnline ? change : 0) }
})
const isValid = computed(
  () => after.value !== null && (mode.value === 'count' || (amount.value !== 0 && reason.value.trim() !== '')),
)

async function submit() {
  if (!isValid.value || amount.value === null) return
  const [place, text] = [{ productId: props.variant.id, locationId: locationId.value || null }, reason.value.trim()]
  const done = await (mode.value === 'count'
    ? actions.count.run({
        items: [{ ...place, onHand: amount.value, expectedOnHand: onHand.value }],
        reason: text || null,
      })
    : actions.change.run({ ...place, change: amount.value, reason: text }))
  if (done) {
    toast.add({ title: t('consoleStock.adjust.done'), icon: 'i-lucide-check' })
    amount.value = null
    reason.value = ''
  }
  if (action.value.userErrors.value.some(({ code }) => code === 'STOCK_CHANGED')) amount.value = null
  // A rejection may mean that the stock shown is outdated. A request without a response is retried unchanged.
  if (!action.value.fault.value) emit('attempted')
}
</script>

<template>
  <form class="space-y-4 rounded-md bg-muted p-4" @submit.prevent="submit">
    <div
      class="grid grid-cols-2 gap-1 rounded-md bg-elevated p-1 text-sm"
      role="radiogroup"
      :aria-label="$t('consoleStock.adjust.how')"
    >
      <label
        v-for="option in ['count', 'change'] as const"
        :key="option"
        class="cursor-pointer rounded px-3 py-1.5 text-center has-focus-visible:outline-2 has-focus-visible:outline-primary"
        :class="mode === option ? 'bg-default font-medium text-highlighted' : 'text-toned'"
      >
        <input v-model="mode" type="radio" name="stock-change" class="sr-only" :value="option" />
        {{ $t(`consoleStock.adjust.${option}`) }}
      </label>
    </div>
    <SelectField v-if="hasSeveral" v-model="locationId" :label="$t('consoleStock.location')" :options="options" />
    <UFormField :label="$t(`consoleStock.adjust.${mode}Label`)" :help="$t(`consoleStock.adjust.${mode}Help`)">
      <UInputNumber v-model="amount" :min="mode === 'count' ? 0 : -MAX_UNITS" :max="MAX_UNITS" class="w-40" />
    </UFormField>
    <div role="status" class="text-sm empty:sr-only">
      <p v-if="after">{{ $t('consoleStock.adjust.after', after) }}</p>
      <p v-if="after && after.available < 0 && variant.stock?.committed" class="text-warning">
        {{ $t('consoleStock.count.belowCommitted', { committed: variant.stock.committed, n: -after.available }) }}
      </p>
    </div>
    <UFormField :label="$t('consoleStock.reason')" :required="mode === 'change'">
      <UInput v-model="reason" maxlength="500" class="w-full" :placeholder="$t('consoleStock.adjust.reasonHint')" />
    </UFormField>
    <ActionErrors domain="console" :errors="action.userErrors.value" :fault="action.fault.value" />
    <UButton type="submit" color="neutral" :loading="action.pending.value" :disabled="!isValid">
      {{ $t(mode === 'count' ? 'consoleStock.adjust.record' : 'consoleStock.adjust.action') }}
    </UButton>
  </form>
</template>
