<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import IconButton from '../../parts/lists/IconButton.vue'
import { signed } from '../count'
import { useLocations } from '../useLocations'
import VariantName from '../VariantName.vue'
import { availableAfter, isField, unitsIn } from './cells'
import type { Edit } from './cells'
import GridCell from './GridCell.vue'
import type { Grid } from './useGrid'

/** The changes of a grid, to check and correct before they are saved. */
const props = defineProps<{ grid: Grid }>()
const emit = defineEmits<{ close: [] }>()
const { edits, choices, messageOf } = props.grid
const { locations } = useLocations()
const reason = ref('')
const isReading = ref(true)
void edits.refresh().then(() => (isReading.value = false))

const idOf = ({ variant, key }: Edit) => `${variant.id} ${key}`
const marked = computed(() => edits.all.value.filter(messageOf).map(idOf))
/** Marked lines come first, and stay there while they are corrected. */
const first = shallowRef(new Set<string>())
watch([isReading, edits.pending], () => (first.value = new Set(marked.value)), { immediate: true })

const lines = computed(() => {
  const online = locations.value.flatMap(({ id, sellsOnline }) => (sellsOnline ? [id] : []))
  const available = availableAfter(edits.all.value, online)
  const lines = edits.all.value.map((edit) => ({
    ...edit,
    id: idOf(edit),
    header: choices.value.find(({ key }) => key === edit.key)?.header ?? '',
    counted: isField(edit.key) ? null : unitsIn(edit.text),
    available: available.get(edit.variant.id) ?? 0,
  }))
  return lines.sort((a, b) => Number(first.value.has(b.id)) - Number(first.value.has(a.id)))
})
watch(
  () => lines.value.length === 0 && !edits.pending.value,
  () => emit('close'),
)
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleStock.grid.review')"
    :text="$t('consoleStock.grid.unsaved', lines.length)"
    :confirm="$t('console.save')"
    :success="$t('consoleStock.grid.saved')"
    :disabled="isReading || lines.some(edits.problemOf)"
    uninterruptible
    :action="edits"
    :submit="() => edits.save(reason)"
    @close="emit('close')"
  >
    <ul
      class="max-h-[50dvh] divide-y divide-(--ui-border-muted) overflow-y-auto pr-1 text-sm"
      :inert="edits.pending.value"
    >
      <li v-for="line in lines" :key="line.id" class="flex items-start gap-2 py-2.5">
        <VariantName :variant="line.variant">
          <p>
            {{ line.header }}
            <template v-if="line.counted !== null">
              {{ signed(line.counted - Number(line.seen)) }} ·
              {{ $t('consoleStock.availableAfter', { n: line.available }) }}
            </template>
          </p>
          <p v-if="line.counted !== null && line.available < 0" class="text-warning">
            {{
              $t('consoleStock.count.belowCommitted', { committed: line.variant.stock?.committed, n: -line.available })
            }}
          </p>
          <p v-if="line.key === 'price' && !edits.isOnSale(line.variant)" class="text-warning">
            {{ $t('consoleStock.grid.endsSale') }}
          </p>
        </VariantName>
        <GridCell
          :grid="grid"
          :variant="line.variant"
          :field="line.key"
          :header="line.header"
          class="shrink-0 text-right sm:w-48"
          @keydown.enter.prevent
        />
        <IconButton
          icon="i-lucide-x"
          :label="$t('console.list.remove', { name: `${line.header}: ${line.variant.name}` })"
          @click="edits.remove(line)"
        />
      </li>
    </ul>
    <TextField
      v-if="lines.some(({ key }) => !isField(key))"
      v-model="reason"
      name="reason"
      :label="$t('consoleStock.grid.reason')"
      optional
      maxlength="500"
    />
    <p role="alert" class="text-sm text-error empty:sr-only">
      {{ marked.length > 0 ? $t('consoleStock.grid.marked', marked.length) : '' }}
    </p>
  </FormDialog>
</template>
