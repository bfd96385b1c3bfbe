<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import TagsField from '../../parts/forms/TagsField.vue'
import { batchesOf } from './batches'
import { TagOrdersMutation } from './documents'

/** Adds and removes tags on the selected orders. */
const props = defineProps<{ ids: readonly string[] }>()
const action = useAction(TagOrdersMutation)
const add = ref<string[]>([])
const remove = ref<string[]>([])
const doneCount = ref(0)

async function save() {
  const changes = { add: [...add.value], remove: [...remove.value] }
  if (changes.add.length + changes.remove.length === 0) return true
  doneCount.value = 0
  for (const orderIds of batchesOf(props.ids)) {
    if (!(await action.run({ orderIds, ...changes }))) break
    doneCount.value += orderIds.length
  }
  return doneCount.value === props.ids.length
}
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.tags.title', ids.length)"
    :text="$t('consoleOrders.tags.text')"
    :confirm="$t('console.save')"
    uninterruptible
    :action="action"
    :submit="save"
  >
    <TagsField v-model="add" :label="$t('consoleOrders.tags.add')" />
    <TagsField v-model="remove" :label="$t('consoleOrders.tags.remove')" />
    <p role="status" class="text-sm">
      {{ doneCount > 0 ? $t('consoleOrders.tags.progress', { n: doneCount, total: ids.length }) : '' }}
    </p>
  </FormDialog>
</template>
