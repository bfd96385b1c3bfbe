<script setup lang="ts">
import { useClientHandle } from '@urql/vue'
import { watchThrottled } from '@vueuse/core'
import { shallowRef, useTemplateRef } from 'vue'
import { useSession } from '@/account/useSession'
import { PagePreviewQuery } from '../../pages/documents'
import RichEditor from './RichEditor.vue'

/** The visual editor for Markdown, which the server renders. If that fails, the source can still be edited. */
defineProps<{ name?: string; label: string }>()
const text = defineModel<string>({ required: true })
const { can } = useSession()
const { client } = useClientHandle()
const editor = useTemplateRef('editor')
const rendered = shallowRef<{ markdown: string; html?: string }>()

async function render(markdown: string) {
  if (editor.value?.isShown) return
  const html = markdown && (await client.query(PagePreviewQuery, { markdown }).toPromise()).data?.pagePreview
  if (markdown === text.value) rendered.value = { markdown, html }
}

watchThrottled(text, render, { throttle: 500, immediate: true, flush: 'post' })
</script>

<template>
  <UFormField :name="name" :label="label">
    <RichEditor
      v-if="rendered"
      ref="editor"
      v-model="text"
      format="markdown"
      :sanitised="rendered.markdown === text ? rendered.html : undefined"
      :label="label"
      :readonly="!can('SETTINGS_WRITE')"
    />
    <USkeleton v-else class="h-50" aria-hidden="true" />
  </UFormField>
</template>
