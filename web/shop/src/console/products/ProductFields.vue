<script setup lang="ts">
import { useSession } from '@/account/useSession'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import AltTexts from './AltTexts.vue'
import CategoryPicker from './CategoryPicker.vue'
import DescriptionField from './DescriptionField.vue'
import FoldedSection from './FoldedSection.vue'
import ImagesField from './ImagesField.vue'
import type { ProductForm } from './productForm'
import SearchListing from './SearchListing.vue'
import SellingFields from './SellingFields.vue'
import StatusSelect from './StatusSelect.vue'
import { useFieldTexts } from './useFieldTexts'

/** The fields that all variants of a product share. The slot continues the main column. `plainText` is the saved description. */
defineProps<{ saved?: ProductForm; plainText?: string | null }>()
const form = defineModel<ProductForm>('form', { required: true })
const { can } = useSession()
const { summaryOf } = useFieldTexts()
</script>

<template>
  <div class="grid gap-x-10 gap-y-5 xl:grid-cols-[minmax(0,1fr)_19rem]">
    <div class="min-w-0 space-y-5">
      <ReadOnlyUnless permission="CATALOGUE_WRITE">
        <div class="space-y-4">
          <UFormField name="name" :label="$t('consoleProducts.fields.name')" required>
            <UInput v-model="form.name" class="w-full" autocomplete="off" />
          </UFormField>
          <DescriptionField v-model="form.description" :saved="saved?.description" />
          <UFormField
            name="images"
            :label="$t('consoleProducts.fields.images')"
            :help="$t('consoleProducts.images.help')"
          >
            <ImagesField v-model="form.images" />
          </UFormField>
          <AltTexts v-if="form.images.length > 0" v-model="form.imageAlts" :images="form.images" />
        </div>
      </ReadOnlyUnless>
      <slot />
    </div>
    <fieldset :disabled="!can('CATALOGUE_WRITE')" class="min-w-0 space-y-5">
      <StatusSelect v-model="form.status" :saved="saved?.status" />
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
      <div>
        <SellingFields v-model:form="form" />
        <FoldedSection
          :title="$t('consoleProducts.safety.title')"
          :summary="summaryOf(form, 'manufacturer', 'safetyInformation')"
        >
          <UFormField
            v-for="(most, name) in { manufacturer: 2_000, safetyInformation: 10_000 }"
            :key="name"
            :name="name"
            :label="$t(`consoleProducts.fields.${name}`)"
            :help="$t(`consoleProducts.safety.${name}`)"
          >
            <UTextarea v-model="form[name]" :rows="4" :maxlength="most" class="w-full" />
          </UFormField>
        </FoldedSection>
        <SearchListing v-model:form="form" :description="plainText ?? null" :saved="Boolean(saved)" />
      </div>
    </fieldset>
  </div>
</template>
