<script setup lang="ts">
import { h } from 'vue'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteProductGroupMutation, DeleteProductMutation } from './documents'

/** Deletes a product with all its variants, or one variant. */
const props = defineProps<{ kind: 'group' | 'variant'; id: string; name: string; text: string }>()
const emit = defineEmits<{ done: [] }>()
const toast = useToast()
const action = props.kind === 'group' ? useAction(DeleteProductGroupMutation) : useAction(DeleteProductMutation)

async function remove() {
  const { id, name } = props
  if (!(await action.run({ id }))) return
  toast.add({ title: () => h(NamedText, { message: 'consoleProducts.delete.done', name }), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.delete.title', { name })"
    :text="text"
    :confirm="$t('consoleProducts.delete.action')"
    destructive
    :action="action"
    :submit="remove"
  >
    <template #title><NamedText message="consoleProducts.delete.title" :name="name" /></template>
  </FormDialog>
</template>
