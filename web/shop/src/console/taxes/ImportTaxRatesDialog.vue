<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import TableFileField from '../parts/files/TableFileField.vue'
import MessageList from './MessageList.vue'
import { useTaxImport } from './useTaxImport'

/** Imports a tax rate file, or lists its invalid lines. */
const emit = defineEmits<{ done: [title: string, warnings: readonly string[]] }>()
const { t } = useI18n()
const { region } = useFormat()
const { run, pending, failure } = useTaxImport()

const file = shallowRef<File>()
const replace = ref(false)
const lacksFile = ref(false)

async function confirm() {
  lacksFile.value = !file.value
  if (!file.value || pending.value) return
  const result = await run(file.value, { replace: replace.value })
  if (result)
    return emit(
      'done',
      t('consoleTaxes.import.done', { number: result.imported.toLocaleString(region.value) }),
      result.warnings,
    )
  file.value = undefined
}
</script>

<template>
  <FormDialog
    :title="$t('consoleTaxes.import.title')"
    :text="$t('consoleTaxes.import.text')"
    :confirm="$t('consoleTaxes.import.action')"
    :destructive="replace"
    uninterruptible
    :action="{ pending }"
    :submit="confirm"
  >
    <TableFileField v-model="file" />
    <p v-if="lacksFile && !file" role="alert" class="text-sm text-error">{{ $t('consoleTaxes.import.noFile') }}</p>
    <UCheckbox
      v-model="replace"
      :label="$t('consoleTaxes.import.replace')"
      :description="$t('consoleTaxes.import.replaceText')"
    />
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
