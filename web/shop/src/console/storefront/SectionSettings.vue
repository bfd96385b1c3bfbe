<script setup lang="ts">
import { computed } from 'vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import CategorySelect from '../products/CategorySelect.vue'
import { useCategoryTree } from '../products/useProducts'
import ImageField from '../settings/ImageField.vue'
import ChosenList from './ChosenList.vue'
import FocalPointField from './FocalPointField.vue'
import ImageList from './ImageList.vue'
import LinkFields from './LinkFields.vue'
import MarkdownField from '../parts/editor/MarkdownField.vue'
import QuestionList from './QuestionList.vue'
import { MAX_CHOSEN } from './sectionForm'
import type { Kind, SectionForm } from './sectionForm'

/** The fields of one section, which depend on its kind. */
defineProps<{ path: string }>()
const form = defineModel<SectionForm>('form', { required: true })
const { categories } = useCategoryTree()

const LIMITS = Array.from({ length: MAX_CHOSEN }, (_, index) => ({ value: String(index + 1), text: String(index + 1) }))

const is = (...kinds: Kind[]) => kinds.includes(form.value.kind)
const limit = computed({
  get: () => String(form.value.limit ?? (is('PRODUCT_ROW') ? 4 : is('CATEGORY_TILES') ? 6 : 3)),
  set: (text) => (form.value.limit = Number(text)),
})
const categoryId = computed({
  get: () => form.value.categoryIds[0] ?? '',
  set: (id) => (form.value.categoryIds = id ? [id] : []),
})

/** Chosen items replace a row's category, and all of them are shown. */
const chosen = computed({
  get: () => (is('PRODUCT_ROW') ? form.value.productIds : form.value.categoryIds),
  set: (ids) =>
    Object.assign(form.value, {
      categoryIds: [],
      [is('PRODUCT_ROW') ? 'productIds' : 'categoryIds']: ids,
      limit: null,
    }),
})
</script>

<template>
  <TextField
    v-model="form.heading"
    :name="`${path}.heading`"
    :label="$t('consoleStorefront.fields.heading')"
    maxlength="120"
  />
  <MarkdownField
    v-if="is('RICH_TEXT')"
    v-model="form.text"
    :label="$t('consoleStorefront.fields.text')"
    :name="`${path}.text`"
  />
  <UFormField v-else :name="`${path}.text`" :label="$t('consoleStorefront.fields.text')">
    <UTextarea v-model="form.text" :rows="2" :maxrows="10" autoresize maxlength="2000" class="w-full" />
  </UFormField>

  <template v-if="is('HERO', 'IMAGE_WITH_TEXT')">
    <ImageField
      v-model="form.imageUrl"
      :name="`${path}.imageUrl`"
      :label="$t('consoleStorefront.fields.image')"
      :help="$t('consoleStorefront.help.image')"
      @update:model-value="form.focalPoint = null"
    />
    <FocalPointField v-if="form.imageUrl" v-model="form.focalPoint" :src="form.imageUrl" />
    <TextField
      v-if="form.imageUrl"
      v-model="form.imageAlt"
      :name="`${path}.imageAlt`"
      :label="$t('consoleStorefront.fields.imageAlt')"
      :help="$t('consoleProducts.help.imageAlts')"
      maxlength="512"
    />
    <ChosenList
      v-else-if="is('HERO')"
      v-model="form.productIds"
      of="products"
      :max="3"
      :help="$t('consoleStorefront.help.HERO')"
    />
  </template>
  <template v-else-if="is('PRODUCT_ROW', 'CATEGORY_TILES')">
    <ChosenList
      v-model="chosen"
      :of="is('PRODUCT_ROW') ? 'products' : 'categories'"
      :max="MAX_CHOSEN"
      :help="$t(`consoleStorefront.help.${form.kind}`)"
    />
    <template v-if="chosen.length === 0">
      <CategorySelect
        v-if="is('PRODUCT_ROW')"
        v-model="categoryId"
        :categories="categories"
        :label="$t('consoleStorefront.link.kinds.category')"
        :none="$t('consoleStorefront.fields.newest')"
      />
      <SelectField v-model="limit" :label="$t('consoleStorefront.fields.limit')" :options="LIMITS" />
    </template>
  </template>
  <ImageList v-else-if="is('GALLERY', 'LOGOS')" v-model="form.images" :kind="form.kind" :path="`${path}.images`" />
  <template v-else-if="is('REVIEWS', 'LATEST_POSTS')">
    <SelectField v-model="limit" :label="$t('consoleStorefront.fields.limit')" :options="LIMITS" />
    <p class="text-muted">{{ $t(`consoleStorefront.help.${form.kind}`) }}</p>
  </template>
  <QuestionList v-else-if="is('FAQ')" v-model="form.questions" :path="`${path}.questions`" />
  <p v-else-if="is('CONTACT_FORM', 'NEWSLETTER')" class="text-muted">{{ $t(`consoleStorefront.help.${form.kind}`) }}</p>

  <template v-if="is('HERO', 'IMAGE_WITH_TEXT', 'PRODUCT_ROW')">
    <LinkFields
      v-model:url="form.link.url"
      v-model:title="form.link.title"
      :path="`${path}.link`"
      :url-label="$t('consoleStorefront.fields.buttonUrl')"
      :title-label="$t('consoleStorefront.fields.buttonTitle')"
    />
    <label class="flex items-center gap-2">
      <input v-model="form.mirrored" type="checkbox" class="size-4 shrink-0 accent-primary" />
      {{ $t('consoleStorefront.fields.mirrored') }}
    </label>
  </template>
</template>
