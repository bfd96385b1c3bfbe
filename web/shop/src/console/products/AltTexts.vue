<script setup lang="ts">
import { ref } from 'vue'
import ProductImage from '@/ui/ProductImage.vue'
import type { ProductForm } from './productForm'

/** A text for each image of a gallery, behind a button. */
defineProps<{ images: readonly string[] }>()
const alts = defineModel<ProductForm['imageAlts']>({ required: true })
const isOpen = ref(false)

const altOf = (image: string) => alts.value.find(({ url }) => url === image)?.alt ?? ''
const set = (url: string, alt: string) =>
  (alts.value = [...alts.value.filter((other) => other.url !== url), { url, alt }])
</script>

<template>
  <details class="text-sm" @toggle="isOpen = $event.newState === 'open'">
    <summary class="cursor-pointer py-1 font-medium text-primary">
      {{ $t('consoleProducts.images.altCount', { n: images.filter(altOf).length, total: images.length }) }}
    </summary>
    <div v-if="isOpen" class="space-y-2">
      <p class="text-muted">{{ $t('consoleProducts.help.imageAlts') }}</p>
      <div v-for="(image, index) in images" :key="image" class="flex items-center gap-3">
        <ProductImage :src="image" class="size-12 shrink-0 rounded" />
        <UInput
          :model-value="altOf(image)"
          :aria-label="$t('consoleProducts.images.altOf', { n: index + 1 })"
          maxlength="512"
          class="w-full"
          @update:model-value="set(image, $event)"
        />
      </div>
    </div>
  </details>
</template>
