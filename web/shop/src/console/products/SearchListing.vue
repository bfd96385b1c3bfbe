<script setup lang="ts">
import FoldedSection from './FoldedSection.vue'
import type { ProductForm } from './productForm'
import { useFieldTexts } from './useFieldTexts'

/** A product's title and description for search engines, with a sample result. `description` is its saved plain text. */
defineProps<{ description: string | null; saved: boolean }>()
const form = defineModel<ProductForm>('form', { required: true })
const { summaryOf } = useFieldTexts()
const { host } = location
</script>

<template>
  <FoldedSection
    :title="$t('consoleProducts.sections.seo')"
    :summary="summaryOf(form, 'seoTitle', 'seoDescription', 'slug')"
  >
    <div class="rounded-md bg-muted p-3 text-sm" aria-hidden="true">
      <p class="truncate text-xs text-muted">{{ [host, 'products', form.slug].join(' › ') }}</p>
      <p class="truncate text-lg text-primary">{{ form.seoTitle.trim() || form.name }}</p>
      <p class="line-clamp-2 wrap-anywhere text-toned">
        {{ (form.seoDescription.trim() || description)?.slice(0, 160) }}
      </p>
    </div>
    <UFormField
      name="seoTitle"
      :label="$t('consoleProducts.fields.seoTitle')"
      :help="$t('consoleProducts.help.seo', { n: form.seoTitle.length, max: 70 })"
    >
      <UInput v-model="form.seoTitle" :placeholder="form.name" maxlength="255" class="w-full" />
    </UFormField>
    <UFormField
      name="seoDescription"
      :label="$t('consoleProducts.fields.seoDescription')"
      :help="$t('consoleProducts.help.seo', { n: form.seoDescription.length, max: 160 })"
    >
      <UTextarea v-model="form.seoDescription" :rows="3" maxlength="1000" class="w-full" />
    </UFormField>
    <UFormField
      name="slug"
      :label="$t('consoleProducts.fields.slug')"
      :help="$t(saved ? 'consoleProducts.help.slug' : 'consoleProducts.help.newSlug')"
    >
      <UInput v-model="form.slug" class="w-full" autocomplete="off" autocapitalize="off" spellcheck="false" />
    </UFormField>
  </FoldedSection>
</template>
