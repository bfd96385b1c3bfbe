<script setup lang="ts">
import TextField from '@/ui/TextField.vue'
import LinkPicker from './LinkPicker.vue'

/** A link's target and label. A picked target's name becomes the label, unless one was typed. */
defineProps<{ path: string; urlLabel: string; titleLabel: string }>()
const url = defineModel<string>('url', { required: true })
const title = defineModel<string>('title', { required: true })

const MAX_TITLE = 100
let suggested = ''

function suggest(name: string) {
  if (title.value === '' || title.value === suggested) title.value = suggested = [...name].slice(0, MAX_TITLE).join('')
}
</script>

<template>
  <LinkPicker v-model="url" :name="`${path}.url`" :label="urlLabel" @pick="suggest" />
  <TextField v-model="title" :name="`${path}.title`" :label="titleLabel" :maxlength="MAX_TITLE" />
</template>
