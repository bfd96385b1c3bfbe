<script setup lang="ts">
import { computed } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import SelectField from '@/ui/SelectField.vue'
import type { CategoryNode } from './categoryTree'

/** Selects one category by its path. `none` is the text of the empty choice. */
const props = defineProps<{ categories: readonly CategoryNode[]; label: string; none: string; labelHidden?: boolean }>()
const categoryId = defineModel<string>({ required: true })

const catalogLanguage = useCatalogLanguage()
const options = computed(() => [
  { value: '', text: props.none },
  ...props.categories.map(({ id, path }) => ({ value: id, text: path, lang: catalogLanguage.value })),
])
</script>

<template>
  <SelectField v-model="categoryId" :label="label" :label-hidden="labelHidden" :options="options" />
</template>
