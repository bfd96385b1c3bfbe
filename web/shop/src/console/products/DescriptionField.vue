<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useSession } from '@/account/useSession'
import RichEditor from '../parts/editor/RichEditor.vue'
import type { Description } from './productForm'

/** Edits a plain or formatted description. `saved` must be sanitised. HTML from the source view is shown once it is saved. */
const props = defineProps<{ saved?: Description; alwaysFormatted?: boolean; label?: string }>()
const description = defineModel<Description>({ required: true })
const { can } = useSession()
const editor = useTemplateRef('editor')

const text = computed({
  get: () => description.value.text,
  set: (text) => (description.value = { format: description.value.format, text }),
})
/** The plain text as escaped paragraphs. */
const converted = ref('')
const sanitised = computed(() =>
  [converted.value, props.saved?.format === 'html' ? props.saved.text : ''].find((html) => html === text.value),
)

async function addFormatting() {
  const lines = text.value.split(/\n+/).filter((line) => line.trim())
  converted.value = lines
    .map((textContent) => Object.assign(document.createElement('p'), { textContent }).outerHTML)
    .join('')
  description.value = { format: 'html', text: converted.value }
  await nextTick()
  const content = editor.value?.element()
  content?.focus()
  if (content) getSelection()?.collapse(content, content.childNodes.length)
}

function removeFormatting() {
  description.value = { format: 'plain', text: editor.value?.element()?.innerText.trim() ?? '' }
}
</script>

<template>
  <UFormField name="description" :label="label ?? $t('consoleProducts.fields.description')">
    <template #hint>
      <UButton v-if="description.format === 'plain'" variant="link" size="sm" class="p-0" @click="addFormatting">
        {{ $t('consoleProducts.editor.addFormatting') }}
      </UButton>
      <UButton
        v-else-if="!editor?.showsSource && !alwaysFormatted"
        variant="link"
        size="sm"
        class="p-0"
        @click="removeFormatting"
      >
        {{ $t('consoleProducts.editor.removeFormatting') }}
      </UButton>
    </template>
    <RichEditor
      ref="editor"
      v-model="text"
      :format="description.format"
      :sanitised="sanitised"
      :label="label ?? $t('consoleProducts.fields.description')"
      :readonly="!can('CATALOGUE_WRITE')"
      @add-formatting="addFormatting"
    />
    <p v-if="description.format === 'html' && editor?.isShown === false && !label" class="mt-2 text-sm text-muted">
      {{ $t('consoleProducts.editor.saveToPreview') }}
    </p>
  </UFormField>
</template>
