<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import LaterPart from '@/ui/LaterPart.vue'
import ProductImage from '@/ui/ProductImage.vue'

/** A product's images: one large, the others in a scrolling row. Arrow keys turn the page. */
const props = defineProps<{
  images: readonly string[]
  /** The chosen variant's image, which the gallery turns to. It need not be among `images`. */
  featured: string | null
  name: string
}>()

const all = computed(() => (props.featured && !props.images.includes(props.featured) ? [props.featured, ...props.images] : props.images))
const hasSeveral = computed(() => all.value.length > 1)
const at = ref(0)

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

/** Swiping changes the image. */
const touchedAt = ref(0)
const SWIPE_PX = 40
function swiped(event: TouchEvent) {
  const moved = (event.changedTouches[0]?.clientX ?? touchedAt.value) - touchedAt.value
  if (Math.abs(moved) > SWIPE_PX) turn(moved < 0 ? 1 : -1)
}
</script>

<template>
  <section
    :aria-label="$t('catalog.product.pictures')"
    @keydown.left.exact.prevent="turn(-1)"
    @keydown.right.exact.prevent="turn(1)"
  >
    <div
      class="relative"
      @touchstart.passive="touchedAt = $event.changedTouches[0]?.clientX ?? 0"
      @touchend.passive="swiped"
    >
      <ProductImage
        :src="all[at]"
        :alt="all[at] ? $t('catalog.product.picture', { name, n: at + 1, count: all.length }) : $t('catalog.product.noPicture')"
        eager
        size="large"
        class="w-full rounded-md"
      />
      <LaterPart v-if="hasSeveral">
        <div class="absolute right-3 bottom-3 flex items-center gap-2">
          <span aria-hidden="true" class="rounded-md bg-default px-2.5 py-1.5 text-sm text-toned">{{ at + 1 }} / {{ all.length }}</span>
          <UButton
            color="neutral"
            variant="solid"
            icon="i-lucide-arrow-left"
            :aria-label="$t('catalog.product.previous')"
            @click="turn(-1)"
          />
          <UButton
            color="neutral"
            variant="solid"
            icon="i-lucide-arrow-right"
            :aria-label="$t('catalog.product.next')"
            @click="turn(1)"
          />
        </div>
      </LaterPart>
    </div>
    <ul v-if="hasSeveral" ref="row" class="relative -mx-1.5 mt-1.5 flex gap-2 overflow-x-auto p-1.5 [scrollbar-width:thin]">
      <li v-for="(image, index) in all" :key="index" class="shrink-0">
        <button
          type="button"
          class="block cursor-pointer overflow-hidden rounded-md border-2"
          :class="index === at ? 'border-inverted' : 'border-transparent hover:border-accented'"
          :tabindex="index === at ? 0 : -1"
          :aria-label="$t('catalog.product.showPicture', { n: index + 1 })"
          :aria-current="index === at"
          @click="at = index"
        >
          <ProductImage :src="image" class="size-16 md:size-20" />
        </button>
      </li>
    </ul>
  </section>
</template>
