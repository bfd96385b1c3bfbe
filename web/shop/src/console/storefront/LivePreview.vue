<script setup lang="ts">
import { computed } from 'vue'
import type { PreviewMessage } from '@/sections/preview'
import PreviewFrame from './PreviewFrame.vue'
import type { SectionForm } from './sectionForm'
import { usePreview } from './useSections'

/** The storefront with the unsaved sections. */
const props = defineProps<{ slug: string; sections: readonly SectionForm[]; openId: string }>()

const visible = computed(() => props.sections.filter(({ hidden }) => !hidden))
const { resolved, page, example, isCurrent, error } = usePreview(props.slug, () => visible.value)

const message = computed(() => {
  if (!resolved.value || !isCurrent.value) return undefined
  const index = visible.value.findIndex(({ id }) => id === props.openId)
  return JSON.stringify({
    type: 'preview',
    sections: resolved.value,
    page: page.value,
    example: example.value,
    focus: index < 0 ? undefined : index,
  } satisfies PreviewMessage)
})
</script>

<template>
  <PreviewFrame src="/preview" :message="message" :failed="Boolean(error)" />
</template>
