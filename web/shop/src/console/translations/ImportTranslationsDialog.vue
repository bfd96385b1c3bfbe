<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import MessageList from '../taxes/MessageList.vue'
import { ImportTranslationsMutation } from './documents'
import { decode, split } from './file'

/** Imports a file of translations, or lists its invalid lines. */
const props = defineProps<{ language: string; languageName: string }>()
const emit = defineEmits<{ done: [imported: number] }>()
const { run, pending, userErrors, fault } = useAction(ImportTranslationsMutation)
/** The chosen file's text; null if it cannot be read. */
const text = shallowRef<string | null>()
const imported = ref(0)
/** Resets the file input, so that the corrected file can be chosen again. */
const attempt = ref(0)

async function choose(event: Event) {
  const file = (event.target as HTMLInputElement).files?.[0]
  text.value = file && decode(new Uint8Array(await file.arrayBuffer()))
  if (text.value === null) attempt.value += 1
}

async function confirm() {
  if (typeof text.value !== 'string' || pending.value) return
  for (const file of split(text.value)) {
    const result = await run({ language: props.language, file })
    if (!result) {
      text.value = undefined
      attempt.value += 1
      return
    }
    imported.value += result.imported ?? 0
  }
  emit('done', imported.value)
}
</script>

<template>
  <FormDialog
    :title="$t('consoleTranslations.import.title', { language: languageName })"
    :text="$t('consoleTranslations.import.text')"
    :confirm="$t('consoleTranslations.import.action')"
    :disabled="typeof text !== 'string'"
    uninterruptible
    :action="{ pending, fault }"
    :submit="confirm"
  >
    <label class="block text-sm">
      <span class="mb-1 block font-medium text-default">{{ $t('consoleTranslations.import.file') }}</span>
      <input
        :key="attempt"
        type="file"
        accept=".csv,.tsv,.txt"
        class="w-full file:mr-3 file:rounded-md file:border file:border-accented file:px-2.5 file:py-1.5 file:text-highlighted"
        @change="choose"
      />
    </label>
    <p v-if="imported > 0" role="status" class="text-sm">{{ $t('consoleTranslations.import.done', imported) }}</p>
    <p v-if="text === null" role="alert" class="text-sm text-error">{{ $t('consoleTranslations.import.encoding') }}</p>
    <div v-else-if="userErrors.length > 0" class="border-l-2 border-error py-1 pl-4 text-sm">
      <p role="alert" class="text-error">{{ $t('consoleTranslations.import.failed') }}</p>
      <MessageList :messages="userErrors.map(({ message }) => message)" :label="$t('consoleTaxes.import.errors')" />
    </div>
  </FormDialog>
</template>
