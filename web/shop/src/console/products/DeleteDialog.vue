<script setup lang="ts">
import { h } from 'vue'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteProductGroupMutation, DeleteProductMutation } from './documents'

/** Deletes a product with all its variants, or one variant. */
const props = defineProps<{ kind: 'group' | 'variant'; id: string; name: string; text: string }>()
const emit = defineEmits<{ done: []; close: [] }>()
const toast = useToast()
const { run, pending, userErrors, fault } =
  props.kind === 'group' ? useAction(DeleteProductGroupMutation) : useAction(DeleteProductMutation)

async function remove() {
  const { id, name } = props
  if (!(await run({ id }))) return
  toast.add({ title: () => h(NamedText, { message: 'consoleProducts.delete.done', name }), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleProducts.delete.title', { name })"
    :text="text"
    :confirm="$t('consoleProducts.delete.action')"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="remove"
  >
    <template #title><NamedText message="consoleProducts.delete.title" :name="name" /></template>
  </FormDialog>
</template>
