<script setup lang="ts">
import { nextTick, ref, useTemplateRef, watch } from 'vue'
import ModalPanel from '@/ui/ModalPanel.vue'
import PlainButton from '@/ui/PlainButton.vue'

/** An image over the whole screen. A click magnifies it around that point, and scrolling moves it. */
const props = defineProps<{ name: string; src: string; alt: string; several: boolean }>()
const emit = defineEmits<{ turn: [by: number] }>()

const frame = useTemplateRef('frame')
const isMagnified = ref(false)
watch(
  () => props.src,
  () => (isMagnified.value = false),
)

const FACTOR = 2.5

async function toggle(click?: MouseEvent) {
  if (!frame.value) return
  const [x, y] = click ? [click.offsetX, click.offsetY] : [frame.value.clientWidth / 2, frame.value.clientHeight / 2]
  isMagnified.value = !isMagnified.value
  await nextTick()
  frame.value.scrollTo(x * (FACTOR - 1), y * (FACTOR - 1))
}

/** Arrow keys move a magnified image instead. */
const arrow = (by: number) => isMagnified.value || emit('turn', by)
</script>

<template>
  <ModalPanel :title="name" side="full" @keydown.left.exact.stop="arrow(-1)" @keydown.right.exact.stop="arrow(1)">
    <div
      ref="frame"
      tabindex="0"
      role="group"
      :aria-label="$t('catalog.product.zoom')"
      class="size-full overflow-auto overscroll-contain bg-white -outline-offset-2"
    >
      <img
        :src="src"
        :alt="alt"
        class="size-(--size) max-w-none object-contain"
        :class="isMagnified ? 'cursor-zoom-out' : 'cursor-zoom-in'"
        :style="{ '--size': `${isMagnified ? FACTOR * 100 : 100}%` }"
        @click="toggle"
      />
    </div>
    <template #footer>
      <PlainButton
        v-if="several"
        variant="outline"
        size="lg"
        icon="i-lucide-arrow-left"
        :aria-label="$t('catalog.product.previous')"
        @click="emit('turn', -1)"
      />
      <PlainButton
        variant="ghost"
        size="lg"
        class="mx-auto"
        :icon="isMagnified ? 'i-lucide-minus' : 'i-lucide-plus'"
        @click="toggle()"
      >
        {{ $t(isMagnified ? 'catalog.product.zoomOut' : 'catalog.product.zoomIn') }}
      </PlainButton>
      <PlainButton
        v-if="several"
        variant="outline"
        size="lg"
        icon="i-lucide-arrow-right"
        :aria-label="$t('catalog.product.next')"
        @click="emit('turn', 1)"
      />
    </template>
  </ModalPanel>
</template>
