<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import BulkDialog from './BulkDialog.vue'
import { BULK_ACTIONS } from './bulkEdit'
import type { BulkAction } from './bulkEdit'
import PriceJobDialog from './PriceJobDialog.vue'
import type { Filter, Selection, Target } from './useSelection'

/** The actions for the ticked products. `total` is the formatted number of matches, if more match than are ticked. */
const props = defineProps<{ targets: Target[]; filter: Filter; total?: string }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useI18n()
const route = useRoute()

const isAll = ref(false)
const ids = computed(() => props.targets.map(({ id }) => id).join(','))
watch(ids, () => (isAll.value = false))
const summary = computed(() =>
  t('consoleProducts.bulk.selected', { n: (isAll.value && props.total) || props.targets.length }),
)
const gridQuery = computed(() =>
  isAll.value ? { ...route.query, after: undefined, sort: undefined } : { ids: ids.value },
)

/** The open dialog keeps the selection that it was opened with. */
const dialog = shallowRef<{ action: BulkAction | 'price'; selection: Selection } | null>(null)

function open(action: BulkAction | 'price') {
  dialog.value = { action, selection: isAll.value ? { filter: props.filter } : { targets: props.targets } }
}

function finish() {
  dialog.value = null
  emit('done')
}
</script>

<template>
  <p class="sr-only" role="status">{{ targets.length > 0 ? summary : '' }}</p>
  <div
    v-if="targets.length > 0"
    role="group"
    :aria-label="$t('consoleProducts.bulk.actions')"
    class="sticky bottom-4 z-20 mx-auto mt-4 flex w-fit flex-wrap items-center justify-center gap-2 rounded-lg border border-accented bg-default px-4 py-2.5 shadow-lg"
  >
    <div class="flex w-full flex-wrap items-center justify-center gap-x-4 gap-y-1">
      <p class="text-sm font-medium text-highlighted" aria-hidden="true">{{ summary }}</p>
      <UCheckbox v-if="total" v-model="isAll" :label="$t('consoleProducts.bulk.selectMatching', { n: total })" />
    </div>
    <SecondaryButton :to="{ name: 'console-bulk-edit', query: gridQuery }" size="sm">
      {{ $t('consoleStock.grid.title') }}
    </SecondaryButton>
    <SecondaryButton
      v-for="action in ['price', ...BULK_ACTIONS] as const"
      :key="action"
      size="sm"
      @click="open(action)"
    >
      {{ $t(`consoleProducts.bulk.${action}.action`) }}
    </SecondaryButton>
  </div>
  <BulkDialog
    v-if="dialog && dialog.action !== 'price'"
    :action="dialog.action"
    :selection="dialog.selection"
    @done="finish"
    @close="dialog = null"
  />
  <PriceJobDialog
    :selection="dialog?.action === 'price' ? dialog.selection : null"
    @done="finish"
    @close="dialog = null"
  />
</template>
