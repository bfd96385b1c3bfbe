<script setup lang="ts">
import { onKeyStroke } from '@vueuse/core'
import { ref, useTemplateRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'

const route = useRoute()
const router = useRouter()
const text = ref('')
const form = useTemplateRef('form')

watch(
  () => route.name === 'console-find' && route.query.q,
  (q) => (text.value = typeof q === 'string' ? q : ''),
  { immediate: true },
)

/** `/` jumps into the box from anywhere but a field. */
onKeyStroke('/', (event) => {
  if ((event.target as HTMLElement).closest('input, textarea, select, [contenteditable]')) return
  event.preventDefault()
  form.value?.querySelector('input')?.focus()
})

function find() {
  const q = text.value.trim()
  if (q) void router.push({ name: 'console-find', query: { q } })
}
</script>

<template>
  <form ref="form" role="search" :aria-label="$t('console.find')" @submit.prevent="find">
    <UInput
      v-model="text"
      type="search"
      icon="i-lucide-search"
      class="w-full"
      autocomplete="off"
      aria-keyshortcuts="/"
      :aria-label="$t('console.findShort')"
      :title="$t('console.findHint')"
      :placeholder="$t('console.findShort')"
    />
  </form>
</template>
