<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import TagsDialog from '../../parts/lists/TagsDialog.vue'
import { TagOrdersMutation } from './documents'

defineProps<{ ids: readonly string[] }>()
const action = useAction(TagOrdersMutation)
</script>

<template>
  <TagsDialog
    :ids
    :title="$t('consoleOrders.tags.title', ids.length)"
    :text="$t('consoleOrders.tags.text')"
    :action
    :tag="(orderIds, changes) => action.run({ orderIds, ...changes })"
  />
</template>
