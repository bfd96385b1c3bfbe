<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import RichText from '@/ui/RichText.vue'
import { useSession } from '@/account/useSession'
import type { Description } from './productForm'

/**
 * Edits a plain or formatted description. The formatted editor is its own preview.
 *
 * It renders only `saved`, which must be sanitised, and from there takes only typed or pasted plain text. HTML that
 * is entered in the source view is therefore not shown until it has been saved. Nothing is rewritten until the first edit.
 */
const props = defineProps<{ saved?: Description; alwaysFormatted?: boolean; label?: string }>()
const description = defineModel<Description>({ required: true })
const { can } = useSession()
const { t } = useI18n()

const COMMANDS = [
  { name: 'bold', icon: 'i-lucide-bold', command: 'bold' },
  { name: 'italic', icon: 'i-lucide-italic', command: 'italic' },
  { name: 'heading', icon: 'i-lucide-heading', command: 'formatBlock', value: 'h3' },
  { name: 'paragraph', icon: 'i-lucide-pilcrow', command: 'formatBlock', value: 'p' },
  { name: 'bullets', icon: 'i-lucide-list', command: 'insertUnorderedList' },
  { name: 'numbers', icon: 'i-lucide-list-ordered', command: 'insertOrderedList' },
  { name: 'link', icon: 'i-lucide-link', command: 'createLink' },
]

const frame = useTemplateRef('frame')
const element = () => frame.value?.querySelector<HTMLElement>('[contenteditable]')

/** The sanitised HTML that the editor started from; a new `key` starts it again. */
const start = ref({ html: '', key: 0 })
/** The HTML that the editor's content stands for now. */
const shown = ref<string | null>(null)
const wantsSource = ref(false)
const canPreview = computed(() => description.value.text === shown.value)
const showsSource = computed(() => wantsSource.value || !canPreview.value)

function startFrom(html: string) {
  start.value = { html, key: start.value.key + 1 }
  shown.value = html
}

watch(
  [description, () => props.saved],
  ([{ format, text }, saved]) => {
    if (format === 'plain') shown.value = null
    else if (text !== shown.value && saved?.format === 'html' && text === saved.text) startFrom(text)
  },
  { immediate: true },
)

const text = computed({
  get: () => description.value.text,
  set: (text) => (description.value = { format: description.value.format, text }),
})

function read() {
  const content = element()
  if (!content) return
  // Browsers leave an empty paragraph behind when everything is deleted.
  shown.value = content.textContent?.trim() || content.querySelector('img, table, hr') ? content.innerHTML : ''
  description.value = { format: 'html', text: shown.value }
}

async function addFormatting() {
  const lines = description.value.text.split(/\n+/).filter((line) => line.trim())
  startFrom('')
  wantsSource.value = false
  description.value = { format: 'html', text: '' }
  await nextTick()
  element()?.append(...lines.map((textContent) => Object.assign(document.createElement('p'), { textContent })))
  element()?.focus()
  read()
}

function removeFormatting() {
  description.value = { format: 'plain', text: element()?.innerText.trim() ?? '' }
}

function run({ command, value }: (typeof COMMANDS)[number]) {
  const argument = command === 'createLink' ? askForLink() : value
  if (argument === null) return
  element()?.focus()
  // Deprecated, but the only editing API that keeps the browser's undo history.
  document.execCommand(command, false, argument)
}

function askForLink() {
  const address = window.prompt(t('consoleProducts.editor.linkAddress'))?.trim()
  if (!address) return null
  return /^(https?:\/\/|mailto:|\/)/i.test(address) ? address : `https://${address}`
}

const useParagraphs = () => document.execCommand('defaultParagraphSeparator', false, 'p')
const paste = (event: ClipboardEvent) => document.execCommand('insertText', false, event.clipboardData?.getData('text/plain'))
</script>

<template>
  <UFormField name="description" :label="label ?? $t('consoleProducts.fields.description')">
    <template #hint>
      <UButton v-if="description.format === 'plain'" variant="link" size="sm" class="p-0" @click="addFormatting">
        {{ $t('consoleProducts.editor.addFormatting') }}
      </UButton>
      <UButton v-else-if="!showsSource && !alwaysFormatted" variant="link" size="sm" class="p-0" @click="removeFormatting">
        {{ $t('consoleProducts.editor.removeFormatting') }}
      </UButton>
    </template>
    <UTextarea v-if="description.format === 'plain'" v-model="text" :rows="5" :maxrows="16" autoresize class="w-full" />
    <div v-else ref="frame" class="rounded-md border border-accented">
      <div class="flex flex-wrap items-center gap-0.5 rounded-t-md border-b border-default bg-muted p-1">
        <UButton
          v-for="command in COMMANDS"
          :key="command.name"
          color="neutral"
          variant="ghost"
          size="sm"
          :icon="command.icon"
          :disabled="showsSource"
          :aria-label="$t(`consoleProducts.editor.${command.name}`)"
          :title="$t(`consoleProducts.editor.${command.name}`)"
          @mousedown.prevent
          @click="run(command)"
        />
        <UButton color="neutral" variant="ghost" size="sm" class="ml-auto" :disabled="!canPreview" @click="wantsSource = !showsSource">
          {{ $t(showsSource ? 'consoleProducts.editor.preview' : 'consoleProducts.editor.source') }}
        </UButton>
      </div>
      <RichText
        v-show="!showsSource"
        :key="start.key"
        :html="start.html"
        :contenteditable="can('CATALOGUE_WRITE')"
        role="textbox"
        aria-multiline="true"
        :aria-label="label ?? $t('consoleProducts.fields.description')"
        class="max-h-80 min-h-32 overflow-auto rounded-b-md px-3 py-2 text-sm"
        @focus="useParagraphs"
        @input="read"
        @paste.prevent="paste"
        @drop.prevent
      />
      <UTextarea v-if="showsSource" v-model="text" :rows="12" spellcheck="false" class="w-full p-1 font-mono" />
    </div>
    <p v-if="description.format === 'html' && !canPreview && !label" class="mt-2 text-sm text-muted">{{ $t('consoleProducts.editor.saveToPreview') }}</p>
  </UFormField>
</template>
