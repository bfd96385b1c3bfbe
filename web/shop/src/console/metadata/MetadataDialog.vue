<script setup lang="ts">
import { computed, reactive } from 'vue'
import type { MetadataItem } from '@/ui/metadata'
import { useFormat } from '@/ui/useFormat'
import type { FieldDefinition } from '../fields/useFieldDefinitions'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import MetadataFields from './MetadataFields.vue'
import { LIMITS, LISTS, changesIn, formOf, problemOf } from './metadataForm'
import type { ListName } from './metadataForm'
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
const changes = computed(() => changesIn(form, saved))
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
    <MetadataFields :model-value="form" :owner="owner" />
  </FormDialog>
</template>
