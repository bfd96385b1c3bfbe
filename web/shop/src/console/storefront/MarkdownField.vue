<script setup lang="ts">
import { useFileDialog } from '@vueuse/core'
import { useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import IconButton from '../parts/lists/IconButton.vue'
import { IMAGE_TYPES, useUploads } from '../products/useUploads'

/** Markdown, with buttons that write its marks and upload images into it. */
defineProps<{ name: string }>()
const text = defineModel<string>({ required: true })
const { t } = useI18n()

const MARKS = [
  { name: 'bold', icon: 'i-lucide-bold', before: '**', after: '**' },
  { name: 'italic', icon: 'i-lucide-italic', before: '*', after: '*' },
  { name: 'heading', icon: 'i-lucide-heading', before: '\n## ', after: '\n' },
  { name: 'bullets', icon: 'i-lucide-list', before: '\n- ', after: '' },
  { name: 'link', icon: 'i-lucide-link', before: '[', after: '](/products)' },
]

const frame = useTemplateRef('frame')

/** Surrounds the selection, or else a sample, and selects that. */
function insert(before: string, after: string, sample: string) {
  const area = frame.value?.querySelector('textarea')
  if (!area) return
  const { selectionStart: start, selectionEnd: end } = area
  const selected = area.value.slice(start, end).trimEnd()
  const inner = selected || sample
  area.setRangeText(before + inner + after, start, start + selected.length)
  area.setSelectionRange(start + before.length, start + before.length + inner.length)
  area.focus()
  text.value = area.value
}

const { add, uploading, failures } = useUploads((url) => insert('\n\n![', `](${url})\n\n`, t('consoleStorefront.fields.imageAlt')))
const chooser = useFileDialog({ accept: IMAGE_TYPES, multiple: false, reset: true })
chooser.onChange((files) => add(files ?? []))
</script>

<template>
  <UFormField :name="name" :label="$t('consoleStorefront.fields.text')" :help="$t('consoleStorefront.help.markdown')">
    <div ref="frame">
      <div class="flex items-center gap-1">
        <IconButton
          v-for="mark in MARKS"
          :key="mark.name"
          :icon="mark.icon"
          :label="$t(`consoleProducts.editor.${mark.name}`)"
          @click="insert(mark.before, mark.after, $t('consoleStorefront.fields.text'))"
        />
        <IconButton icon="i-lucide-image-plus" :label="$t('consoleStorefront.insertImage')" @click="chooser.open()" />
        <p role="status" class="text-muted">{{ uploading > 0 ? $t('consoleSettings.uploading') : '' }}</p>
      </div>
      <UTextarea v-model="text" :rows="10" maxlength="20000" class="w-full" />
      <p v-for="failure in failures" :key="failure" role="alert" class="mt-2 text-error">{{ failure }}</p>
    </div>
  </UFormField>
</template>
