<script setup lang="ts">
import { computed, reactive } from 'vue'
import type { MetadataItem } from '@/ui/metadata'
import { useFormat } from '@/ui/useFormat'
import FieldValueControl from '../fields/FieldValueControl.vue'
import type { FieldDefinition } from '../fields/useFieldDefinitions'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { LIMITS, LISTS, changesOf, formOf, problemOf, rowsOf } from './metadataForm'
import type { ListName } from './metadataForm'
import MetadataRows from './MetadataRows.vue'
import { useMetadataUpdate } from './useMetadata'
import type { Owner } from './useMetadata'

const props = defineProps<{
  id: string
  owner: Owner
  lists: Record<ListName, readonly MetadataItem[]>
  definitions: FieldDefinition[]
}>()
const { number } = useFormat()
const action = useMetadataUpdate(props.owner)

// Compared with the lists as they were on opening: a key that arrives later must not count as removed.
const saved = props.lists
const form = reactive(formOf(saved, props.definitions))
const changes = computed(() => ({
  metadata: changesOf(saved.metadata, rowsOf(form, 'metadata')),
  privateMetadata: changesOf(saved.privateMetadata, rowsOf(form, 'privateMetadata')),
}))
const canSave = computed(
  () => LISTS.every((list) => !problemOf(form[list])) && LISTS.some((list) => changes.value[list].length > 0),
)
const limits = computed(() => Object.fromEntries(Object.entries(LIMITS).map(([name, limit]) => [name, number(limit)])))
</script>

<template>
  <FormDialog
    :title="$t('consoleMetadata.edit')"
    :text="$t('consoleMetadata.limits', limits)"
    :confirm="$t('console.save')"
    :success="$t('consoleMetadata.saved')"
    :disabled="!canSave"
    :action="action"
    :submit="() => action.save(id, changes)"
  >
    <div v-for="row in form.fields" :key="row.field.key" class="space-y-2">
      <FieldValueControl v-model="row.value" :field="row.field" />
      <UCheckbox
        v-if="row.value && !row.isInBoth"
        v-model="row.isPrivate"
        :label="$t('consoleFields.private')"
        size="sm"
      />
    </div>
    <MetadataRows
      v-model="form.metadata"
      :title="$t('consoleMetadata.lists.metadata')"
      :help="$t(`consoleMetadata.publicHelp.${owner}`)"
    />
    <MetadataRows
      v-model="form.privateMetadata"
      :title="$t('consoleMetadata.lists.privateMetadata')"
      :help="$t('consoleMetadata.privateHelp')"
    />
  </FormDialog>
</template>
