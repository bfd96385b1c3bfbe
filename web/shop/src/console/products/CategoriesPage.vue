<script setup lang="ts">
import { computed, h, ref, shallowRef, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { fieldErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useLacks } from '../parts/access/useLacks'
import QuietButton from '../parts/buttons/QuietButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useErrorText } from '@/ui/useErrorText'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import CategorySelect from './CategorySelect.vue'
import { possibleParents } from './categoryTree'
import type { CategoryNode } from './categoryTree'
import DeleteCategoryDialog from './DeleteCategoryDialog.vue'
import { CreateCategoryMutation } from './documents'
import { useCategoryCounts, useCategoryTree } from './useProducts'

const isReadOnly = useLacks('CATALOGUE_WRITE')
const { t } = useI18n()
const toast = useToast()
const catalogLanguage = useCatalogLanguage()
const textOf = useErrorText('console')
const { categories, error, fetching, refresh } = useCategoryTree()
const counts = useCategoryCounts()
const { run, pending, userErrors, fault } = useAction(CreateCategoryMutation)

const columns = computed(() => [
  { id: 'name', header: t('consoleProducts.categories.name'), class: 'w-full sm:w-1/3' },
  { id: 'description', header: t('consoleProducts.fields.description'), class: 'w-1/2 max-sm:hidden' },
  { id: 'count', header: t('console.products'), numeric: true },
  { id: 'actions', header: t('consoleProducts.actions'), hideHeader: true, class: 'w-0', hidden: isReadOnly.value },
])

const collapsed = ref(new Set<string>())
const rows = computed(() =>
  categories.value.filter(({ ancestorIds }) => !ancestorIds.some((id) => collapsed.value.has(id))),
)
const toggle = (id: string) => collapsed.value.delete(id) || collapsed.value.add(id)
const isNested = computed(() => categories.value.some(({ hasChildren }) => hasChildren))

const deleting = shallowRef<CategoryNode | null>(null)

function finish() {
  counts.refresh()
  return refresh()
}

const form = ref({ name: '', description: '', parentId: '' })
const uForm = useTemplateRef('uForm')
const otherErrors = computed(() =>
  userErrors.value.filter(({ field }) => !['name', 'description'].includes(field?.[0] ?? '')),
)

const validate = (state: { name?: string }) =>
  state.name?.trim() ? [] : [{ name: 'name', message: t('consoleProducts.problems.nameRequired') }]

async function create() {
  const name = form.value.name.trim()
  const done = await run({
    name,
    description: form.value.description.trim() || null,
    parentId: form.value.parentId || null,
  })
  if (!done) return uForm.value?.setErrors(fieldErrors(userErrors.value, textOf))
  toast.add({
    title: () => h(NamedText, { message: 'consoleProducts.categories.created', name }),
    icon: 'i-lucide-check',
  })
  // The parent stays, for the next subcategory.
  form.value = { ...form.value, name: '', description: '' }
  await refresh()
}
</script>

<template>
  <PageHead :title="$t('console.categories')" :text="$t('consoleProducts.categories.lead')" />
  <div class="grid gap-x-12 gap-y-10 lg:grid-cols-[minmax(0,1fr)_20rem]">
    <div class="min-w-0">
      <ListPage
        :list="{ rows, error, fetching, refresh }"
        :columns="columns"
        :label="$t('console.categories')"
        :empty="{ title: $t('consoleProducts.categories.none') }"
        keep-rows-on-error
      >
        <template #name="{ row }">
          <div class="flex items-center gap-1" :style="{ paddingLeft: `${row.ancestorIds.length * 1.25}rem` }">
            <QuietButton
              v-if="row.hasChildren"
              :icon="collapsed.has(row.id) ? 'i-lucide-chevron-right' : 'i-lucide-chevron-down'"
              size="xs"
              class="relative z-10"
              :aria-expanded="!collapsed.has(row.id)"
              :aria-label="$t('consoleProducts.categories.subcategoriesOf', { name: row.path })"
              @click="toggle(row.id)"
            />
            <span v-else-if="isNested" class="w-6 shrink-0" />
            <RowLink
              :to="{ name: 'console-category', params: { id: row.id } }"
              :lang="catalogLanguage"
              :aria-label="row.path"
              class="whitespace-normal"
            >
              {{ row.name }}
            </RowLink>
          </div>
        </template>
        <template #description="{ row }">
          <span :lang="catalogLanguage" class="line-clamp-2 whitespace-normal text-toned">{{ row.description }}</span>
        </template>
        <template #count="{ row }">
          {{ counts.countOf(row.id) ?? '–' }}{{ counts.countOf(row.id) && !counts.areExact.value ? '+' : '' }}
        </template>
        <template #actions="{ row }">
          <div class="relative z-10 flex">
            <QuietButton
              icon="i-lucide-trash-2"
              size="sm"
              :aria-label="$t('consoleProducts.delete.of', { name: row.path })"
              @click="deleting = row"
            />
          </div>
        </template>
      </ListPage>
    </div>
    <section v-if="!isReadOnly">
      <SectionHead :title="$t('consoleProducts.categories.new')" />
      <UForm ref="uForm" :state="form" :validate="validate" :validate-on="['input']" class="space-y-4" @submit="create">
        <UFormField name="name" :label="$t('consoleProducts.categories.name')" required>
          <UInput v-model="form.name" maxlength="100" class="w-full" autocomplete="off" />
        </UFormField>
        <CategorySelect
          v-model="form.parentId"
          :categories="possibleParents(categories)"
          :label="$t('consoleProducts.categories.parent')"
          :none="$t('consoleProducts.categories.noParent')"
        />
        <UFormField name="description" :label="$t('consoleProducts.fields.description')">
          <UTextarea v-model="form.description" :rows="3" class="w-full" />
        </UFormField>
        <ActionErrors domain="console" :errors="otherErrors" :fault="fault" />
        <UButton type="submit" :loading="pending">{{ $t('consoleProducts.categories.create') }}</UButton>
      </UForm>
    </section>
  </div>
  <DeleteCategoryDialog
    v-if="deleting"
    :category="deleting"
    :count="counts.countOf(deleting.id) ?? 0"
    @done="finish"
    @close="deleting = null"
  />
</template>
