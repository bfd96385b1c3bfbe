<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { compareValues } from './facets'
import type { Facet } from './facets'
import type { ListState } from './listState'
import ShowMore from './ShowMore.vue'
import { useCatalogLanguage } from './useCatalogLanguage'

/** One facet as a section of checkboxes. A long one shows its most frequent values and the chosen ones. */
const props = defineProps<{ facet: Facet; counted: boolean; initiallyOpen: boolean }>()
defineEmits<{ change: [changes: Partial<ListState>] }>()
const { t } = useI18n()
const { number } = useFormat()
const catalogLanguage = useCatalogLanguage()

const COLLAPSED_VALUES = 6

/** Not reactive: afterwards only the shopper opens and closes the section. */
const isOpenAtFirst = props.initiallyOpen || props.facet.chosen.length > 0
const isExpanded = ref(false)
const label = computed(() => ('option' in props.facet.label ? props.facet.label.option : t(props.facet.label.message)))
const values = computed(() =>
  props.facet.values
    .filter(({ value }, index) => isExpanded.value || index < COLLAPSED_VALUES || props.facet.chosen.includes(value))
    .sort((a, b) => compareValues(a.value, b.value)),
)
</script>

<template>
  <details :open="isOpenAtFirst" class="group border-t border-default text-sm [overflow-wrap:anywhere]">
    <summary
      class="flex cursor-pointer items-center gap-2 py-3 font-medium text-default [&::-webkit-details-marker]:hidden"
    >
      <span :lang="'option' in facet.label ? catalogLanguage : undefined">{{ label }}</span>
      <span v-if="facet.chosen.length > 0" class="font-normal text-muted">({{ facet.chosen.length }})</span>
      <UIcon name="i-lucide-chevron-down" class="ml-auto size-4 shrink-0 text-muted group-open:rotate-180" />
    </summary>
    <div role="group" :aria-label="label" class="pb-4">
      <label
        v-for="{ value, label: text, count } in values"
        :key="value"
        class="flex cursor-pointer items-center gap-2 py-1.5 text-toned"
      >
        <input
          type="checkbox"
          :checked="facet.chosen.includes(value)"
          class="size-4 shrink-0 accent-primary"
          @change="$emit('change', facet.toggle(value))"
        />
        <span :lang="catalogLanguage" class="grow">{{ text ?? value }}</span>
        <span v-if="counted && count > 0" class="shrink-0 text-muted">{{ number(count) }}</span>
      </label>
      <ShowMore v-if="facet.values.length > COLLAPSED_VALUES" v-model="isExpanded" />
    </div>
  </details>
</template>
