<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { defineAsyncComponent, onMounted, provide, shallowRef, watch } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'
import { listPage, productPage } from '@/catalog/pages'
import RichText from '@/ui/RichText.vue'
import { loadKinds } from './kinds'
import type { PreviewMessage, PreviewReady } from './preview'
import SectionList from './SectionList.vue'
import { previewedKey } from './useSectionsAround'

/** Shows the unsaved sections that the console's editor sends to its frame. */
const shown = shallowRef<PreviewMessage>()
provide(previewedKey, () => shown.value?.sections ?? [])

const PAGES = { product: defineAsyncComponent(productPage), category: defineAsyncComponent(listPage) }

// Sections must render at once, to be scrolled to.
void loadKinds()

useEventListener('message', ({ origin, source, data }: MessageEvent<PreviewMessage | undefined>) => {
  if (origin !== location.origin || source !== window.parent || data?.type !== 'preview') return
  shown.value = data
})
onMounted(() => window.parent.postMessage({ type: 'preview-ready' } satisfies PreviewReady, location.origin))

function scrollToFocus() {
  const index = shown.value?.focus
  const section = document.querySelectorAll<HTMLElement>('[data-section]')[index ?? -1]
  // `scrollIntoView` would scroll the editor too.
  if (section)
    window.scrollTo({
      top:
        index === 0 && !shown.value?.page
          ? 0
          : section.offsetTop - (document.querySelector('header')?.offsetHeight ?? 0),
    })
}

watch([() => shown.value?.focus, () => shown.value?.sections.length], scrollToFocus, { flush: 'post' })
useEventListener('resize', scrollToFocus)

/** Links, forms, buttons and the header's tools do nothing. Menus and questions still open. */
function block(event: Event) {
  if (!(event.target as Element).closest('a, form, main button, [data-tools]')) return
  event.preventDefault()
  event.stopPropagation()
}

if (window.parent !== window) {
  useEventListener(['click', 'auxclick', 'submit'], block, { capture: true })
  onBeforeRouteLeave(() => false)
}
</script>

<template>
  <article v-if="shown?.page" class="page pt-10 md:pt-14">
    <h1 class="text-title font-semibold wrap-anywhere text-highlighted">{{ shown.page.title }}</h1>
    <RichText :html="shown.page.html" class="mt-8 max-w-prose text-toned empty:hidden" />
  </article>
  <component :is="PAGES[shown.example.type]" v-if="shown?.example" :slug="shown.example.slug" />
  <SectionList v-else :sections="shown?.sections ?? []" :titled="Boolean(shown?.page)" />
</template>
