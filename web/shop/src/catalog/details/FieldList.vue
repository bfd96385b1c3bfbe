<script setup lang="ts">
import { computed } from 'vue'
import { fieldText } from '@/fields/fieldValue'
import RichText from '@/ui/RichText.vue'
import LinkedPage from './LinkedPage.vue'

/** A product's custom fields: short values as a table, then longer texts and linked pages. */
const props = defineProps<{
  fields: readonly { key: string; label: string; type: string; text: string; html: string | null }[]
}>()

const SHORT_TEXT = 80
const short = computed(() =>
  props.fields.filter(({ type, html, text }) => type !== 'PAGE' && html === null && text.length <= SHORT_TEXT),
)
</script>

<template>
  <div class="mt-7 max-w-prose space-y-6 text-sm wrap-anywhere text-toned">
    <dl v-if="short.length > 0" class="divide-y divide-default">
      <div v-for="{ key, label, type, text } in short" :key="key" class="grid grid-cols-[2fr_3fr] gap-4 py-2">
        <dt class="font-semibold text-highlighted">{{ label }}</dt>
        <dd class="whitespace-pre-line">{{ fieldText(type, text) }}</dd>
      </div>
    </dl>
    <template v-for="{ key, label, type, text, html } in fields.filter((field) => !short.includes(field))" :key="key">
      <LinkedPage v-if="type === 'PAGE'" :slug="text" :label="label" />
      <section v-else-if="html !== ''">
        <h2 class="mb-1 font-semibold text-highlighted">{{ label }}</h2>
        <RichText v-if="html" :html="html" />
        <p v-else class="whitespace-pre-line">{{ text }}</p>
      </section>
    </template>
  </div>
</template>
