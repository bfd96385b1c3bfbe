<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import ProductImage from '@/ui/ProductImage.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import ImageUpload from '../products/ImageUpload.vue'
import { useUploads } from '../products/useUploads'

/** One uploaded image, or none. */
defineProps<{ name: string; label: string; help: string }>()
const url = defineModel<string>({ required: true })

const { add, uploading, failures } = useUploads((uploaded) => (url.value = uploaded))

// The upload tile and the remove button replace each other, and pass the focus on.
const field = useTemplateRef('field')
watch(url, () => {
  if (field.value?.contains(document.activeElement))
    requestAnimationFrame(() => field.value?.querySelector<HTMLElement>('button, input')?.focus())
})
</script>

<template>
  <UFormField :name="name" :help="help">
    <fieldset ref="field">
      <legend class="mb-1 font-medium text-default">{{ label }}</legend>
      <div class="flex items-center gap-3">
        <ProductImage v-if="url" :src="url" :alt="label" class="size-24 rounded" />
        <ImageUpload v-else class="size-24" @choose="add" />
        <SecondaryButton v-if="url" size="sm" @click="url = ''">
          {{ $t('consoleSettings.removeImage') }}
        </SecondaryButton>
        <p role="status" class="text-muted">{{ uploading > 0 ? $t('consoleSettings.uploading') : '' }}</p>
      </div>
      <p v-for="failure in failures" :key="failure" role="alert" class="mt-2 text-error">{{ failure }}</p>
    </fieldset>
  </UFormField>
</template>
