<script setup lang="ts">
import { ref } from 'vue'
import { batchesOf } from '../../orders/bulk/batches'
import type { Progress } from '../data/progress'
import FormDialog from '../dialogs/FormDialog.vue'
import TagsField from '../forms/TagsField.vue'

/** Adds and removes tags on the selected rows, a batch at a time. */
const props = defineProps<{
  ids: readonly string[]
  title: string
  text: string
  action: Progress
  tag: (ids: string[], changes: { add: string[]; remove: string[] }) => Promise<unknown>
}>()
const add = ref<string[]>([])
const remove = ref<string[]>([])
const doneCount = ref(0)

async function save() {
  const changes = { add: [...add.value], remove: [...remove.value] }
  if (changes.add.length + changes.remove.length === 0) return true
  doneCount.value = 0
  for (const ids of batchesOf(props.ids)) {
    if (!(await props.tag(ids, changes))) break
    doneCount.value += ids.length
  }
  return doneCount.value === props.ids.length
}
</script>

<template>
  <FormDialog :title :text :confirm="$t('console.save')" uninterruptible :action :submit="save">
    <TagsField v-model="add" :label="$t('console.tags.add')" />
    <TagsField v-model="remove" :label="$t('console.tags.remove')" />
    <p role="status" class="text-sm">
      {{ doneCount > 0 ? $t('console.tags.progress', { n: doneCount, total: ids.length }) : '' }}
    </p>
  </FormDialog>
</template>
