<script setup lang="ts">
import FieldValueControl from '../fields/FieldValueControl.vue'
import type { MetadataForm } from './metadataForm'
import MetadataRows from './MetadataRows.vue'
import type { Owner } from './useMetadata'

/** The inputs for an object's custom fields and both of its lists. */
defineProps<{ owner: Owner }>()
const form = defineModel<MetadataForm>({ required: true })
</script>

<template>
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
</template>
