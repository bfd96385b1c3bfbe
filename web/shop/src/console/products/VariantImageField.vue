<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import ProductImage from '@/ui/ProductImage.vue'
import ImageUpload from './ImageUpload.vue'
import { useUploads } from './useUploads'

/** A variant's image: one from the product's gallery, a new upload, or none. */
const props = defineProps<{ gallery: readonly string[]; label?: string }>()
const imageUrl = defineModel<string>()

const name = useId()
const own = ref([imageUrl.value])
const { add, uploading, failures } = useUploads((url) => {
  own.value.push(url)
  imageUrl.value = url
})
const choices = computed(() =>
  [...new Set(['', ...own.value, ...props.gallery, imageUrl.value])].filter((url) => url !== undefined),
)
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="mb-1 text-sm font-medium text-default">{{ label ?? $t('consoleProducts.fields.imageUrl') }}</legend>
    <div class="-m-1 grid max-h-40 grid-cols-[repeat(auto-fill,minmax(4rem,1fr))] gap-2 overflow-y-auto p-1">
      <ImageUpload @choose="add" />
      <USkeleton v-if="uploading > 0" class="aspect-square" />
      <label
        v-for="(choice, index) in choices"
        :key="choice"
        class="relative cursor-pointer rounded has-checked:ring-2 has-checked:ring-primary has-focus-visible:outline-2 has-focus-visible:outline-offset-2 has-focus-visible:outline-primary"
      >
        <input v-model="imageUrl" type="radio" class="sr-only" :name="name" :value="choice" />
        <ProductImage
          v-if="choice"
          :src="choice"
          :alt="$t('consoleProducts.images.alt', { n: index })"
          class="w-full rounded"
        />
        <span v-else class="grid aspect-square place-items-center rounded bg-muted text-center text-xs text-toned">
          {{ $t('consoleProducts.images.none') }}
        </span>
      </label>
    </div>
    <p v-for="(failure, index) in failures" :key="index" role="alert" class="mt-2 text-sm text-error">{{ failure }}</p>
  </fieldset>
</template>
