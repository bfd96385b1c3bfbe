<script setup lang="ts">
import { computed } from 'vue'

/** An email's HTML. The content security policy forbids inline styles, so they are set through the DOM. */
const props = defineProps<{ html: string }>()
const inert = computed(() =>
  props.html
    .replace(/<style[^]*?<\/style>| href="[^"]*"/g, '')
    .replaceAll(' style="', ' data-style="')
    .replaceAll('="https://shop.example/', '="/'),
)

function addStyles({ target }: Event) {
  const styled = (target as HTMLIFrameElement).contentDocument?.querySelectorAll<HTMLElement>('[data-style]')
  styled?.forEach((element) => (element.style.cssText = element.dataset.style ?? ''))
}
</script>

<template>
  <iframe
    :key="inert"
    :srcdoc="inert"
    sandbox="allow-same-origin"
    :title="$t('consolePages.preview')"
    class="h-160 w-full rounded-md border border-accented bg-white"
    @load="addStyles"
  />
</template>
