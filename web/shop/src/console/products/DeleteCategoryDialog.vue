<script setup lang="ts">
import { h } from 'vue'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import type { CategoryNode } from './categoryTree'
import { DeleteCategoryMutation } from './documents'

/** Deletes an empty category, or explains how to empty it. `count` is the number of its products. */
const props = defineProps<{ category: CategoryNode; count: number }>()
const toast = useToast()
const action = useAction(DeleteCategoryMutation)

async function remove() {
  const { id, name } = props.category
  if (!(await action.run({ id }))) return
  toast.add({ title: () => h(NamedText, { message: 'consoleProducts.delete.done', name }), icon: 'i-lucide-check' })
  return true
}
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.delete.title', { name: category.name })"
    :text="
      category.hasChildren
        ? $t('consoleProducts.categories.hasChildren')
        : $t('consoleProducts.categories.inUse', count)
    "
    :confirm="$t('consoleProducts.delete.action')"
    :disabled="count > 0 || category.hasChildren"
    destructive
    :action="action"
    :submit="remove"
  >
    <template #title><NamedText message="consoleProducts.delete.title" :name="category.name" /></template>
    <UButton
      v-if="count > 0"
      :to="{ name: 'console-products', query: { category: category.id } }"
      variant="link"
      class="px-0"
      trailing-icon="i-lucide-arrow-right"
    >
      {{ $t('consoleProducts.categories.toProducts') }}
    </UButton>
  </FormDialog>
</template>
