<script setup lang="ts">
import { computed, onMounted, onUnmounted, useTemplateRef } from 'vue'
import PlainButton from './PlainButton.vue'
import { useBackToClose } from './useBackToClose'

/** A native dialog as a drawer or over the whole screen. It opens when it is mounted; remove it on `close`. */
defineProps<{ title: string; side: keyof typeof SIDES }>()

const SIDES = {
  left: 'w-[min(24rem,88vw)] starting:-translate-x-full',
  right: 'ml-auto w-[min(24rem,88vw)] starting:translate-x-full',
  full: 'w-full starting:opacity-0',
}

const dialog = useTemplateRef('dialog')
const close = () => dialog.value?.close()
onMounted(() => {
  dialog.value?.showModal()
  document.body.classList.add('overflow-hidden')
})
onUnmounted(() => document.body.classList.remove('overflow-hidden'))
useBackToClose(computed({ get: () => true, set: close }))
</script>

<template>
  <dialog
    ref="dialog"
    :aria-label="title"
    class="h-dvh max-h-none max-w-none flex-col bg-default text-default transition-[translate,opacity] duration-200 backdrop:bg-black/50 open:flex"
    :class="SIDES[side]"
    @click.self="close"
  >
    <div class="flex items-center justify-between gap-4 border-b border-default py-2 pr-2 pl-5">
      <h2 class="truncate text-lg font-semibold text-highlighted">{{ title }}</h2>
      <PlainButton variant="ghost" size="xl" icon="i-lucide-x" :aria-label="$t('ui.close')" @click="close" />
    </div>
    <div class="min-h-0 grow overflow-y-auto overscroll-contain"><slot :close="close" /></div>
    <div v-if="$slots.footer" class="flex items-center justify-between gap-3 border-t border-default px-5 py-3">
      <slot name="footer" :close="close" />
    </div>
  </dialog>
</template>
