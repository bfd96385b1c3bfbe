<script setup lang="ts">
import { computed } from 'vue'
import FieldControl from '@/fields/FieldControl.vue'
import { fieldProblem } from '@/fields/fieldValue'
import type { MetadataItem } from '@/ui/metadata'
import { useFreshQuery } from '../../parts/data/useFreshQuery'
import { InputsQuery } from './documents'

/** The controls for a product's inputs on a line that staff enter. The slot gets the line's other metadata. */
const props = defineProps<{ productId?: string | null }>()
const entries = defineModel<MetadataItem[]>({ required: true })
const { data } = useFreshQuery({
  query: InputsQuery,
  variables: { id: props.productId ?? '' },
  pause: !props.productId,
})
const inputs = computed(() => data.value?.product?.group?.inputs ?? [])

const isInput = ({ key }: MetadataItem) => inputs.value.some((input) => input.key === key)
const valueOf = (key: string) => entries.value.find((entry) => entry.key === key)?.value ?? ''
const set = (key: string, value: string) =>
  (entries.value = [...entries.value.filter((entry) => entry.key !== key), ...(value ? [{ key, value }] : [])])
const setOthers = (others: MetadataItem[]) => (entries.value = [...entries.value.filter(isInput), ...others])
</script>

<template>
  <div v-if="inputs.length > 0" class="grid w-full gap-3 sm:grid-cols-2">
    <FieldControl
      v-for="input in inputs"
      :key="input.key"
      :model-value="valueOf(input.key)"
      :field="input"
      :error="fieldProblem(input, valueOf(input.key))"
      @update:model-value="set(input.key, $event)"
    />
  </div>
  <slot :others="entries.filter((entry) => !isInput(entry))" :set-others="setOthers" />
</template>
