<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionDialog from '../parts/ActionDialog.vue'
import CategorySelect from './CategorySelect.vue'
import { possibleParents } from './categoryTree'
import type { CategoryNode } from './categoryTree'
import { UpdateCategoryMutation } from './documents'

/** Renames, describes or moves a category. */
const props = defineProps<{ category: CategoryNode; categories: readonly CategoryNode[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(UpdateCategoryMutation)
const form = ref({ name: props.category.name, description: props.category.description ?? '', parentId: props.category.parentId ?? '' })

async function save() {
  const { name, description, parentId } = form.value
  if (!(await run({ id: props.category.id, name: name.trim(), description: description.trim() || null, parentId: parentId || null }))) return
  toast.add({ title: t('consoleProducts.saved'), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleProducts.categories.edit.title')"
    :text="$t('consoleProducts.categories.edit.text')"
    :confirm="$t('console.save')"
    :disabled="form.name.trim() === ''"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="save"
  >
    <UFormField :label="$t('consoleProducts.categories.name')" required>
      <UInput v-model="form.name" maxlength="100" class="w-full" autocomplete="off" />
    </UFormField>
    <CategorySelect
      v-model="form.parentId"
      :categories="possibleParents(categories, category)"
      :label="$t('consoleProducts.categories.parent')"
      :none="$t('consoleProducts.categories.noParent')"
    />
    <UFormField :label="$t('consoleProducts.fields.description')">
      <UTextarea v-model="form.description" maxlength="2000" :rows="4" class="w-full" />
    </UFormField>
  </ActionDialog>
</template>
