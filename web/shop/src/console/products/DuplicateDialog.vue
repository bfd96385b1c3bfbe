<script setup lang="ts">
import { h, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DuplicateProductGroupMutation } from './documents'
import { MAX_NAME_LENGTH } from './productForm'

/** Duplicates a product, and opens the duplicate. */
const props = defineProps<{ group: { id: string; name: string } }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const action = useAction(DuplicateProductGroupMutation)
const title = ref(
  [...t('consoleProducts.duplicate.name', { name: props.group.name })].slice(0, MAX_NAME_LENGTH).join(''),
)

async function duplicate() {
  const name = title.value.trim()
  const product = (await action.run({ id: props.group.id, name }))?.product
  if (!product) return
  toast.add({ title: () => h(NamedText, { message: 'consoleProducts.created', name }), icon: 'i-lucide-check' })
  emit('close')
  await router.push({ name: 'console-product', params: { id: product.id } })
}
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.duplicate.title')"
    :text="$t('consoleProducts.duplicate.text')"
    :confirm="$t('consoleProducts.duplicate.action')"
    :disabled="title.trim() === ''"
    :action="action"
    :submit="duplicate"
    @close="emit('close')"
  >
    <UFormField :label="$t('consoleProducts.fields.name')">
      <UInput v-model="title" :maxlength="MAX_NAME_LENGTH" class="w-full" autocomplete="off" />
    </UFormField>
  </FormDialog>
</template>
