<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useErrorText } from '@/ui/useErrorText'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import IconButton from '../parts/lists/IconButton.vue'
import { availableAfter, countedOf, signed } from './count'
import UnitsInput from './UnitsInput.vue'
import type { Count } from './useCount'
import { useLocations } from './useLocations'
import VariantName from './VariantName.vue'

/** The differences of a count, to check before it is saved. */
const props = defineProps<{ count: Count }>()
const emit = defineEmits<{ close: []; save: [reason: string] }>()
const { locations, hasSeveral, nameOf } = useLocations()
const errorText = useErrorText('console')
const reason = ref('')
void props.count.refresh()

const lines = computed(() => {
  const entries = props.count.entries.value
  const available = availableAfter(
    entries,
    locations.value.flatMap(({ id, sellsOnline }) => (sellsOnline ? [id] : [])),
  )
  return entries.map((entry) => ({ entry, counted: countedOf(entry), available: available.get(entry.variant.id) ?? 0 }))
})
const hasFailed = computed(() => lines.value.some(({ entry }) => entry.error))
watch(
  () => lines.value.length === 0 && !props.count.pending.value,
  () => emit('close'),
)
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleStock.count.review')"
    :text="$t('consoleStock.count.text')"
    :confirm="$t('consoleStock.count.save')"
    :disabled="lines.some(({ counted }) => counted === null)"
    uninterruptible
    :action="{ pending: count.pending, userErrors: count.errors, fault: count.fault }"
    :submit="() => emit('save', reason)"
    @close="emit('close')"
  >
    <ul class="divide-y divide-(--ui-border-muted) text-sm" :inert="count.pending.value">
      <li
        v-for="{ entry, counted, available } in lines"
        :key="entry.variant.id + entry.locationId"
        class="flex flex-wrap items-center gap-x-3 gap-y-1 py-2.5"
      >
        <VariantName :variant="entry.variant" class="max-sm:basis-full">
          <p v-if="hasSeveral" class="text-xs text-toned">{{ nameOf(entry.locationId) }}</p>
        </VariantName>
        <span class="figures min-w-12 text-right">{{ entry.seen }} →</span>
        <UnitsInput
          v-model="entry.text"
          :label="$t('consoleStock.onHandOf', { name: entry.variant.name })"
          :invalid="counted === null"
          @keydown.enter.prevent
        />
        <span class="figures min-w-10 font-medium text-highlighted">
          {{ counted === null ? '' : signed(counted - entry.seen) }}
        </span>
        <span class="text-toned max-sm:flex-1 sm:w-28">{{ $t('consoleStock.availableAfter', { n: available }) }}</span>
        <IconButton
          icon="i-lucide-x"
          :label="$t('console.list.remove', { name: entry.variant.name })"
          @click="count.remove(entry)"
        />
        <p v-if="counted === null && !entry.error" class="basis-full text-error">
          {{ $t('consoleStock.count.invalid') }}
        </p>
        <p v-else-if="available < 0" class="basis-full text-warning">
          {{ $t('consoleStock.count.belowCommitted', { committed: entry.variant.stock?.committed, n: -available }) }}
        </p>
        <p v-if="entry.error" class="basis-full text-error">
          {{
            entry.error.code === 'STOCK_CHANGED'
              ? $t('consoleStock.count.changed', { n: entry.seen })
              : errorText(entry.error)
          }}
        </p>
      </li>
    </ul>
    <TextField v-model="reason" name="reason" :label="$t('consoleStock.reason')" optional maxlength="500" />
    <p v-if="hasFailed" role="alert" class="text-sm text-error">{{ $t('consoleStock.count.partly') }}</p>
  </FormDialog>
</template>
