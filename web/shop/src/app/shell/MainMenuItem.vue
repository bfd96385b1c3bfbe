<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { ref, useTemplateRef } from 'vue'
import SiteLink from '@/ui/SiteLink.vue'
import type { MenuItem } from './useMenus'

/** A link, or a button that discloses the links below it. */
defineProps<{ item: MenuItem }>()

const ITEM =
  'flex h-11 max-w-72 cursor-pointer items-center gap-1 px-3 font-medium -outline-offset-2 hover:text-primary'
const LINK = 'block w-56 rounded-sm px-3 py-2 wrap-anywhere -outline-offset-2 hover:bg-elevated'
const LONGEST_COLUMN = 9

const root = useTemplateRef('root')
const button = useTemplateRef('button')
const isOpen = ref(false)
const opensLeft = ref(false)

function toggle() {
  opensLeft.value = (root.value?.offsetLeft ?? 0) > window.innerWidth / 2
  isOpen.value = !isOpen.value
}

function escape() {
  isOpen.value = false
  button.value?.focus()
}

useEventListener(
  () => (isOpen.value ? document : null),
  ['pointerdown', 'focusin'],
  ({ target }) => (isOpen.value &&= Boolean(root.value?.contains(target as Node))),
)
</script>

<template>
  <li ref="root" class="relative" @keydown.esc="escape">
    <SiteLink
      v-if="item.items.length === 0"
      :url="item.url"
      :class="ITEM"
      class="aria-[current]:text-primary aria-[current]:shadow-[inset_0_-2px]"
    >
      <span :lang="item.lang" class="truncate">{{ item.title }}</span>
    </SiteLink>
    <button v-else ref="button" type="button" :class="ITEM" :aria-expanded="isOpen" @click="toggle">
      <span :lang="item.lang" class="truncate">{{ item.title }}</span>
      <UIcon name="i-lucide-chevron-down" class="size-4 shrink-0" :class="{ 'rotate-180': isOpen }" />
    </button>
    <ul
      v-if="isOpen"
      class="absolute top-full z-10 w-max gap-0 rounded-md border border-default bg-default p-2 shadow-lg *:break-inside-avoid"
      :class="{ 'right-0': opensLeft, 'columns-2': item.items.length > LONGEST_COLUMN }"
      @click="isOpen = false"
    >
      <li
        v-for="({ title, url, lang }, index) in [item, ...item.items]"
        :key="index"
        class="first:font-semibold first:text-highlighted"
      >
        <SiteLink :url="url" :lang="lang" :class="LINK">{{ title }}</SiteLink>
      </li>
    </ul>
  </li>
</template>
