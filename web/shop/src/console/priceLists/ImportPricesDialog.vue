<script setup lang="ts">
import { shallowRef } from 'vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import TableFileField from '../parts/files/TableFileField.vue'
import MessageList from '../taxes/MessageList.vue'
import { usePriceImport } from './usePriceFiles'

/** Imports a list's fixed prices from a file, or lists its invalid lines. */
const props = defineProps<{ listId: string }>()
const emit = defineEmits<{ done: [result: { text: string; warnings: string[] }] }>()
const { importFile, pending, failure, fault } = usePriceImport(props.listId)
const file = shallowRef<File>()

async function confirm() {
  if (!file.value || pending.value) return
  const result = await importFile(file.value)
  if (result) emit('done', result)
  file.value = undefined
}
</script>

<template>
  <FormDialog
    :title="$t('consolePriceLists.import.title')"
    :text="$t('consolePriceLists.import.text')"
    :confirm="$t('consoleTaxes.import.action')"
    :disabled="!file"
    uninterruptible
    :action="{ pending, fault }"
    :submit="confirm"
  >
    <TableFileField v-model="file" />
    <div v-if="failure" class="border-l-2 border-error py-1 pl-4 text-sm">
      <p role="alert" class="text-error">{{ failure.text }}</p>
      <MessageList
        v-if="failure.lines.length > 0"
        :messages="failure.lines"
        :label="$t('consoleTaxes.import.errors')"
      />
    </div>
  </FormDialog>
</template>
