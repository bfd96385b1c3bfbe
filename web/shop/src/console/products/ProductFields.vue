<script setup lang="ts">
import AltTexts from './AltTexts.vue'
import CategoryPicker from './CategoryPicker.vue'
import DescriptionField from './DescriptionField.vue'
import FormSection from './FormSection.vue'
import ImagesField from './ImagesField.vue'
import type { ProductForm } from './productForm'
import SellingFields from './SellingFields.vue'
import StatusSelect from './StatusSelect.vue'

/** The fields that all variants of a product share. The slot continues the main column. */
defineProps<{ saved?: ProductForm }>()
const form = defineModel<ProductForm>('form', { required: true })
</script>

<template>
  <div class="grid gap-x-12 gap-y-6 xl:grid-cols-[minmax(0,1fr)_20rem]">
    <div class="min-w-0 space-y-5">
      <UFormField name="name" :label="$t('consoleProducts.fields.name')" required>
        <UInput v-model="form.name" class="w-full" autocomplete="off" />
      </UFormField>
      <DescriptionField v-model="form.description" :saved="saved?.description" />
      <UFormField name="images" :label="$t('consoleProducts.fields.images')" :help="$t('consoleProducts.images.help')">
        <ImagesField v-model="form.images" />
      </UFormField>
      <AltTexts v-if="form.images.length > 0" v-model="form.imageAlts" :images="form.images" />
      <slot />
    </div>
    <!-- Without a height, so that the variants follow the main column directly. -->
    <div class="min-w-0 space-y-5 xl:h-0">
      <StatusSelect v-model="form.status" :saved="saved?.status" />
      <UCheckbox
        v-model="form.unlisted"
        :label="$t('consoleProducts.fields.unlisted')"
        :description="$t('consoleProducts.help.unlisted')"
      />
      <FormSection :title="$t('consoleProducts.sections.organization')">
        <UFormField name="categoryIds"><CategoryPicker v-model="form.categoryIds" /></UFormField>
        <UFormField name="brand" :label="$t('consoleProducts.fields.brand')">
          <UInput v-model="form.brand" class="w-full" autocomplete="off" />
        </UFormField>
        <UFormField name="tags" :label="$t('consoleProducts.fields.tags')" :help="$t('consoleProducts.help.tags')">
          <UInputTags
            v-model="form.tags"
            add-on-blur
            add-on-paste
            class="w-full"
            :ui="{ input: 'focus:shadow-[0_2px_0_var(--ui-primary)]' }"
          />
        </UFormField>
        <UFormField
          name="slug"
          :label="$t('consoleProducts.fields.slug')"
          :help="$t(saved ? 'consoleProducts.help.slug' : 'consoleProducts.help.newSlug')"
        >
          <UInput v-model="form.slug" class="w-full" autocomplete="off" autocapitalize="off" spellcheck="false" />
        </UFormField>
      </FormSection>
      <SellingFields v-model:form="form" />
    </div>
  </div>
</template>
