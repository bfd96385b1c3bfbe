<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import { contentsText } from '@/orders/lineName'
import SelectField from '@/ui/SelectField.vue'
import type { Origin, ParcelItems } from './origins'
import { useOrigin } from './useOrigin'

/** Chooses the location that orders ship from, if the shop has several. `change` gives null for none, and undefined while it loads. */
const props = defineProps<{ orderIds: readonly string[]; items?: ParcelItems | null }>()
const emit = defineEmits<{ change: [locationId: string | null | undefined]; planned: [byOrder: Map<string, Origin>] }>()
const { id, name, lacking, loading, hasSeveral, options, fault, planned, elsewhere, avoided } = useOrigin(
  () => props.orderIds,
  () => props.items,
)
watchEffect(() => emit('change', loading.value ? undefined : id.value || null))
watchEffect(() => emit('planned', planned.value))
const suppliers = computed(() =>
  options.value
    .map(({ value, text }) => ({
      name: text,
      list: contentsText(elsewhere.value.filter((it) => it.locationId === value)),
    }))
    .filter(({ list }) => list),
)
</script>

<template>
  <div v-if="hasSeveral" class="space-y-1 text-sm">
    <SelectField
      v-model="id"
      :label="$t('consoleAfterSale.origin.label')"
      :options="[...options, { value: '', text: $t('consoleAfterSale.origin.automatic') }]"
    />
    <p role="status" class="wrap-anywhere" :class="lacking.length > 0 || fault ? 'text-warning' : 'text-muted'">
      <template v-if="loading">{{ $t('console.loading') }}</template>
      <template v-else-if="fault">{{ $t('consoleAfterSale.origin.unknown') }}</template>
      <template v-else-if="lacking.length > 0">
        {{ $t('consoleAfterSale.origin.lacks', { name, list: contentsText(lacking) }) }}
      </template>
      <template v-else-if="suppliers.length > 0">
        <span v-for="supplier in suppliers" :key="supplier.name" class="block text-warning">
          {{ $t('consoleAfterSale.origin.supplies', supplier) }}
        </span>
      </template>
      <template v-else-if="avoided.lacking.length > 0">
        {{ $t('consoleAfterSale.origin.avoided', { name: avoided.name, list: contentsText(avoided.lacking) }) }}
      </template>
      <template v-else-if="!id">{{ $t('consoleAfterSale.origin.automaticHelp') }}</template>
    </p>
  </div>
</template>
