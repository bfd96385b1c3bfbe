<script setup lang="ts">
import { computed, defineAsyncComponent, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import PlainButton from '@/ui/PlainButton.vue'
import ProductImage from '@/ui/ProductImage.vue'

/** A product's images: large in a strip to swipe, and as thumbnails. Arrow keys turn the page, and a click zooms. */
const props = defineProps<{
  images: readonly string[]
  /** The chosen variant's image, which the gallery turns to. It need not be among `images`. */
  featured: string | null
  name: string
  alts: readonly { url: string; alt: string }[]
}>()

const ImageZoom = defineAsyncComponent(() => import('./ImageZoom.vue'))

const { t } = useI18n()
const isZoomed = ref(false)

const all = computed(() =>
  props.featured && !props.images.includes(props.featured) ? [props.featured, ...props.images] : props.images,
)
const hasSeveral = computed(() => all.value.length > 1)
const at = ref(0)
const altOf = (index: number) =>
  props.alts.find(({ url }) => url === all.value[index])?.alt ||
  t('catalog.product.picture', { name: props.name, n: index + 1, count: all.value.length })

watch(
  [() => props.featured, () => props.images.join()],
  () => (at.value = props.featured ? all.value.indexOf(props.featured) : 0),
  { immediate: true },
)

function turn(by: number) {
  const count = all.value.length
  if (count > 1) at.value = (at.value + by + count) % count
}

// The row is one stop of the Tab key, however long it is: the focus and the scroll position follow the current image.
const row = useTemplateRef('row')
watch(
  [at, row],
  () => {
    const current = row.value?.querySelector<HTMLElement>('[aria-current=true]')
    if (!row.value || !current) return
    if (row.value.contains(document.activeElement)) current.focus({ preventScroll: true })
    row.value.scrollLeft = current.offsetLeft - (row.value.clientWidth - current.offsetWidth) / 2
  },
  { flush: 'post' },
)

const strip = useTemplateRef('strip')
/** The image that the strip is scrolled to. */
let scrolledTo = 0
watch(
  [at, strip],
  () => {
    if (!strip.value || at.value === scrolledTo) return
    scrolledTo = at.value
    strip.value.scrollLeft = at.value * strip.value.clientWidth
  },
  { flush: 'post' },
)

function scrolled() {
  if (strip.value) at.value = scrolledTo = Math.round(strip.value.scrollLeft / strip.value.clientWidth)
}
</script>

<template>
  <section
    class="product-gallery"
    :aria-label="$t('catalog.product.pictures')"
    @keydown.left.exact.prevent="turn(-1)"
    @keydown.right.exact.prevent="turn(1)"
  >
    <div v-if="all.length === 0" class="gallery-main">
      <div class="gallery-strip flex overflow-x-auto rounded-md">
        <div class="aspect-square w-full shrink-0">
          <ProductImage :alt="$t('catalog.product.noPicture')" class="w-full rounded-md" />
        </div>
      </div>
    </div>
    <div v-else class="gallery-main relative">
      <div
        ref="strip"
        tabindex="0"
        role="group"
        :aria-label="name"
        class="gallery-strip flex cursor-zoom-in snap-x snap-mandatory overflow-x-auto overscroll-x-contain rounded-md [scrollbar-width:none]"
        @scroll.passive="scrolled"
        @click="isZoomed = true"
      >
        <div
          v-for="(image, index) in all"
          :key="index"
          class="aspect-square w-full shrink-0 snap-center snap-always"
          :aria-hidden="index !== at"
        >
          <ProductImage
            v-if="Math.abs(index - at) <= 1"
            :src="image"
            :alt="altOf(index)"
            :eager="index === at"
            size="large"
            class="w-full rounded-md"
          />
        </div>
      </div>
      <PlainButton
        variant="soft"
        size="lg"
        icon="i-lucide-zoom-in"
        class="absolute top-3 right-3"
        :aria-label="$t('catalog.product.zoom')"
        @click="isZoomed = true"
      />
      <div v-if="hasSeveral" class="absolute right-3 bottom-3 flex items-center rounded-md bg-elevated">
        <PlainButton
          variant="soft"
          size="lg"
          icon="i-lucide-arrow-left"
          :aria-label="$t('catalog.product.previous')"
          @click="turn(-1)"
        />
        <span aria-hidden="true" class="figures px-1 text-sm text-toned">{{ at + 1 }} / {{ all.length }}</span>
        <PlainButton
          variant="soft"
          size="lg"
          icon="i-lucide-arrow-right"
          :aria-label="$t('catalog.product.next')"
          @click="turn(1)"
        />
      </div>
    </div>
    <ul
      v-if="hasSeveral"
      ref="row"
      class="gallery-thumbs relative -mx-1.5 mt-1.5 flex gap-2 overflow-x-auto p-1.5 [scrollbar-width:thin]"
    >
      <li v-for="(image, index) in all" :key="index" class="shrink-0">
        <button
          type="button"
          class="block size-17 cursor-pointer overflow-hidden rounded-md border-2 bg-elevated md:size-21"
          :class="index === at ? 'border-inverted' : 'border-transparent hover:border-accented'"
          :tabindex="index === at ? 0 : -1"
          :aria-label="$t('catalog.product.showPicture', { n: index + 1 })"
          :aria-current="index === at"
          @click="at = index"
        >
          <ProductImage :src="image" class="size-full" />
        </button>
      </li>
    </ul>
    <ImageZoom
      v-if="isZoomed"
      :name="name"
      :src="all[at] ?? ''"
      :alt="altOf(at)"
      :several="hasSeveral"
      @turn="turn"
      @close="isZoomed = false"
    />
  </section>
</template>
