<script setup lang="ts">
import { ref } from 'vue'
import { SIZES, srcsetOf } from './imageSizes'

/**
 * A product's image in a square, or a placeholder if there is none or it fails to load. Most product photos are taken on
 * white, in any aspect ratio, so the image is shown whole on white, in the dark theme too. The caller's class sets the size on
 * the page, and `size` tells the browser which file to load for it.
 */
withDefaults(defineProps<{ src?: string | null; alt?: string; eager?: boolean; size?: keyof typeof SIZES }>(), {
  src: null,
  alt: '',
  size: 'thumbnail',
})

const failedSrc = ref<string>()
</script>

<template>
  <img
    v-if="src && src !== failedSrc"
    :key="src"
    :loading="eager ? 'eager' : 'lazy'"
    :fetchpriority="eager ? 'high' : 'auto'"
    :sizes="SIZES[size]"
    :srcset="srcsetOf(src)"
    :src="src"
    :alt="alt"
    width="800"
    height="800"
    class="aspect-square bg-white object-contain outline -outline-offset-1 outline-black/8"
    @error="failedSrc = src"
  />
  <span
    v-else
    class="grid aspect-square place-items-center bg-elevated"
    :role="alt ? 'img' : undefined"
    :aria-label="alt || undefined"
  >
    <UIcon name="i-lucide-image" class="size-2/5 max-h-14 max-w-14 text-dimmed opacity-50" />
  </span>
</template>
