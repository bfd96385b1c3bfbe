<script setup lang="ts">
import { computed, ref } from 'vue'
import ProductImage from '@/ui/ProductImage.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import ImageUpload from './ImageUpload.vue'
import { useUploads } from './useUploads'

/** A product's gallery: upload, reorder and remove images. The first is the main image. */
const images = defineModel<string[]>({ required: true })

const SHOWN_AT_FIRST = 11
const showsAll = ref(false)
const shown = computed(() => (showsAll.value ? images.value : images.value.slice(0, SHOWN_AT_FIRST)))

const { add, uploading, failures } = useUploads((url) => {
  if (images.value.length >= SHOWN_AT_FIRST) showsAll.value = true
  if (!images.value.includes(url)) images.value = [...images.value, url]
})

const without = (at: number) => images.value.filter((_, index) => index !== at)

function move(from: number, to: number) {
  const next = without(from)
  next.splice(to, 0, ...images.value.slice(from, from + 1))
  images.value = next
}

const isDropping = ref(false)
const dragged = ref<number | null>(null)

function drop(event: DragEvent) {
  isDropping.value = false
  if (dragged.value === null) add(event.dataTransfer?.files ?? [])
}
</script>

<template>
  <div
    class="rounded-md border border-dashed p-3"
    :class="isDropping ? 'border-primary bg-primary/10' : 'border-accented'"
    @dragover.prevent="isDropping = dragged === null"
    @dragleave="isDropping = false"
    @drop.prevent="drop"
  >
    <ul class="grid grid-cols-[repeat(auto-fill,minmax(5.5rem,1fr))] gap-3">
      <li
        v-for="(image, index) in shown"
        :key="image"
        draggable="true"
        @dragstart="dragged = index"
        @dragend="dragged = null"
        @drop="dragged !== null && move(dragged, index)"
      >
        <ProductImage :src="image" :alt="$t('consoleProducts.images.alt', { n: index + 1 })" class="w-full rounded" />
        <div class="mt-1 flex items-center">
          <span v-if="index === 0" class="text-xs font-medium text-muted">{{ $t('consoleProducts.images.main') }}</span>
          <template v-else>
            <QuietButton
              size="xs"
              icon="i-lucide-arrow-left-to-line"
              :aria-label="$t('consoleProducts.images.toFront', { n: index + 1 })"
              @click="move(index, 0)"
            />
            <QuietButton
              size="xs"
              icon="i-lucide-arrow-left"
              :aria-label="$t('consoleProducts.images.forward', { n: index + 1 })"
              @click="move(index, index - 1)"
            />
          </template>
          <QuietButton
            size="xs"
            icon="i-lucide-x"
            class="ml-auto"
            :aria-label="$t('consoleProducts.images.remove', { n: index + 1 })"
            @click="images = without(index)"
          />
        </div>
      </li>
      <li v-for="index in uploading" :key="`upload-${index}`"><USkeleton class="aspect-square w-full" /></li>
      <li><ImageUpload multiple @choose="add" /></li>
    </ul>
    <QuietButton v-if="shown.length < images.length" class="mt-2" size="sm" @click="showsAll = true">
      {{ $t('consoleProducts.images.showAll', { n: images.length }) }}
    </QuietButton>
    <p class="sr-only" role="status">{{ uploading > 0 ? $t('consoleProducts.images.uploading') : '' }}</p>
    <div v-if="failures.length > 0" role="alert" class="mt-3 space-y-1 text-sm text-error">
      <p v-for="(failure, index) in failures" :key="index">{{ failure }}</p>
    </div>
  </div>
</template>
