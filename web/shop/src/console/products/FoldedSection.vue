<script setup lang="ts">
import { useMutationObserver } from '@vueuse/core'
import { onMounted, ref, useTemplateRef } from 'vue'

/**
 * A part of a form that is closed at first, and then shows `summary`. It stays open while it holds an error. The slot
 * `warnings` always shows. A `minor` one ends a `FormSection`.
 */
defineProps<{ title: string; summary?: string; minor?: boolean }>()
const details = useTemplateRef('details')
const isOpen = ref(false)

// Sets the element's state directly, because the form focuses its first error before the next render.
function revealErrors() {
  if (details.value?.querySelector('[aria-invalid=true], [data-slot=error], [role=alert]')) details.value.open = true
  isOpen.value = details.value?.open ?? false
}
onMounted(revealErrors)
useMutationObserver(details, revealErrors, { subtree: true, childList: true, attributeFilter: ['aria-invalid'] })
</script>

<template>
  <div class="min-w-0" :class="{ 'border-t border-default': !minor }">
    <details ref="details" @toggle="revealErrors">
      <summary
        class="grid cursor-pointer grid-cols-[auto_minmax(0,1fr)] items-center gap-x-1.5 text-sm"
        :class="minor ? 'py-1' : 'py-3'"
      >
        <UIcon name="i-lucide-chevron-right" class="size-4 text-muted" :class="{ 'rotate-90': isOpen }" />
        <component :is="minor ? 'span' : 'h2'" :class="minor ? 'font-medium' : 'font-semibold text-highlighted'">
          {{ title }}
        </component>
        <span v-if="summary && !isOpen" class="col-start-2 line-clamp-2 wrap-anywhere text-muted">{{ summary }}</span>
      </summary>
      <div class="space-y-4" :class="minor ? 'pt-2' : 'pb-5'"><slot :is-open="isOpen" /></div>
    </details>
    <div class="text-sm *:mb-3"><slot name="warnings" /></div>
  </div>
</template>
