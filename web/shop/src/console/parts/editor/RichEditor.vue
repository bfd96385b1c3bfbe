<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import RichText from '@/ui/RichText.vue'
import QuietButton from '../buttons/QuietButton.vue'
import IconButton from '../lists/IconButton.vue'
import { toMarkdown } from './markdown'
import { editTable, TABLE_EDITS } from './tables'
import { useEditing } from './useEditing'

/**
 * The visual editor, with a source view. It renders only `sanitised`, the safe HTML of the present text if that is known,
 * and from there takes only plain text and its own markup. Nothing is rewritten until the first edit.
 */
const props = defineProps<{
  format: 'plain' | 'html' | 'markdown'
  sanitised?: string
  label: string
  readonly: boolean
}>()
const emit = defineEmits<{ addFormatting: [] }>()
const text = defineModel<string>({ required: true })

const frame = useTemplateRef('frame')
const element = () => frame.value?.querySelector<HTMLElement>('[contenteditable]')
const { formats, insertions, cell, paste, uploading, failures } = useEditing(element)

/** The sanitised HTML that the editor started from; a new `key` starts it again. */
const start = ref({ html: '', key: 0 })
/** The text that the editor's content stands for now. */
const shown = ref<string>()
const wantsSource = ref(false)
const isPlain = computed(() => props.format === 'plain')
const isShown = computed(() => text.value === shown.value)
const showsSource = computed(() => wantsSource.value || !isShown.value)

watch(
  [text, isPlain, () => props.sanitised],
  () => {
    if (isPlain.value) [shown.value, wantsSource.value] = [undefined, false]
    else if (!isShown.value && (props.sanitised !== undefined || !text.value)) {
      start.value = { html: props.sanitised || '<p><br></p>', key: start.value.key + 1 }
      shown.value = text.value
    }
  },
  { immediate: true },
)

function read() {
  const content = element()
  if (!content) return
  // Browsers leave an empty paragraph behind when everything is deleted.
  const html =
    content.textContent?.trim() || content.querySelector('img, table, hr')
      ? content.innerHTML.replace(/<p><br><\/p>$/, '')
      : ''
  text.value = shown.value = props.format === 'markdown' ? toMarkdown(html, text.value) : html
}

async function apply(command: () => void) {
  if (isPlain.value) emit('addFormatting')
  await nextTick()
  command()
}

function changeTable(edit: (typeof TABLE_EDITS)[number]) {
  if (cell.value) editTable(cell.value, edit)
  read()
}

function prepare() {
  document.execCommand('defaultParagraphSeparator', false, 'p')
  // The caret needs a place after a last table or video.
  if (element()?.lastElementChild?.matches('table, [title=Video], :has([title=Video])'))
    element()?.insertAdjacentHTML('beforeend', '<p><br></p>')
}

defineExpose({ element, isShown, showsSource })
</script>

<template>
  <div ref="frame" class="rounded-md border border-accented">
    <div
      v-if="!readonly"
      class="flex flex-wrap items-center gap-x-0.5 rounded-t-md border-b border-default bg-muted px-1"
      @mousedown.prevent
    >
      <IconButton
        v-for="{ name, icon, run } in isPlain ? insertions : [...formats, ...insertions]"
        :key="name"
        :icon="icon"
        :disabled="showsSource && !isPlain"
        :label="$t(`consoleProducts.editor.${name}`)"
        @click="apply(run)"
      />
      <p v-if="uploading > 0" role="status" class="text-muted">{{ $t('consoleSettings.uploading') }}</p>
      <QuietButton v-if="!isPlain" size="sm" class="ml-auto" :disabled="!isShown" @click="wantsSource = !showsSource">
        {{ $t(`consoleProducts.editor.${showsSource ? 'preview' : format === 'html' ? 'source' : 'markdown'}`) }}
      </QuietButton>
    </div>
    <RichText
      v-if="!isPlain"
      v-show="!showsSource"
      :key="start.key"
      :html="start.html"
      :contenteditable="!readonly"
      verbatim
      role="textbox"
      tabindex="0"
      aria-multiline="true"
      :aria-label="label"
      class="max-h-[60vh] min-h-40 overflow-auto rounded-b-md px-3 py-2 text-sm [&_a[title=Video]]:max-w-xs [&_img]:max-h-60 [&_img]:w-auto [&_td]:min-w-20"
      @focus="prepare"
      @input="read"
      @paste.prevent="paste"
      @drop.prevent
    />
    <UTextarea
      v-if="showsSource"
      v-model="text"
      :rows="isPlain ? 5 : 12"
      :maxrows="16"
      autoresize
      :readonly="readonly"
      :spellcheck="isPlain"
      variant="none"
      class="w-full"
      :ui="{
        base: 'rounded-t-none -outline-offset-1 outline-primary focus-visible:outline-2 focus-visible:outline-solid',
      }"
      :class="{ 'font-mono': !isPlain }"
      @focus="wantsSource = !isPlain"
    />
    <div
      v-else-if="cell?.isConnected && !readonly"
      class="rounded-b-md border-t border-default bg-muted p-1"
      @mousedown.prevent
    >
      <QuietButton v-for="edit in TABLE_EDITS" :key="edit" size="sm" @click="changeTable(edit)">
        {{ $t(`consoleProducts.editor.${edit}`) }}
      </QuietButton>
    </div>
    <p v-for="failure in failures" :key="failure" role="alert" class="px-3 py-2 text-error">{{ failure }}</p>
  </div>
</template>
