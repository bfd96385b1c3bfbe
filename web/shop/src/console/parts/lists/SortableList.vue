<script setup lang="ts" generic="Item extends { id: string }">
import { nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import IconButton from './IconButton.vue'

/** A list that is reordered by dragging or with buttons. The default slot is an item's row, and `below` follows it. */
const props = defineProps<{
  label: string
  nameOf: (item: Item) => string
  removable?: boolean
  /** Whether an item cannot be removed. */
  isFixed?: (item: Item) => boolean
  readonly?: boolean
}>()
defineSlots<{
  default: (scope: { item: Item; index: number }) => unknown
  below?: (scope: { item: Item; index: number }) => unknown
}>()
const items = defineModel<Item[]>({ required: true })
const { t } = useI18n()

const list = useTemplateRef('list')
const announcement = ref('')
const dragged = ref<number | null>(null)
const target = ref<number | null>(null)

async function move(from: number, to: number) {
  const next = [...items.value]
  const [item] = next.splice(from, 1)
  if (!item || to === from || to < 0 || to > next.length) return
  next.splice(to, 0, item)
  const focused = document.activeElement
  items.value = next
  announcement.value = t('console.list.moved', { name: props.nameOf(item), position: to + 1, count: next.length })
  await nextTick()
  // An element loses the focus when it is moved in the document.
  if (focused instanceof HTMLElement && list.value?.contains(focused)) focused.focus()
}

async function remove(item: Item, index: number) {
  items.value = items.value.filter(({ id }) => id !== item.id)
  announcement.value = t('console.list.removed', { name: props.nameOf(item) })
  await nextTick()
  const neighbour = list.value?.children[index] ?? list.value?.lastElementChild
  const next = neighbour?.querySelector('button') ?? list.value
  next?.focus()
}

function dragOver(event: DragEvent, index: number) {
  if (dragged.value === null) return
  event.preventDefault()
  target.value = index
}
</script>

<template>
  <div class="relative">
    <ol ref="list" :aria-label="label" tabindex="-1" class="divide-y divide-default text-sm outline-none">
      <li
        v-for="(item, index) in items"
        :key="item.id"
        :class="{ 'bg-primary/10': index === target }"
        @dragover="dragOver($event, index)"
        @drop="dragged !== null && move(dragged, index)"
      >
        <div
          class="flex items-center py-1"
          :draggable="!readonly"
          @dragstart="dragged = readonly ? null : index"
          @dragend="dragged = target = null"
        >
          <UIcon
            v-if="!readonly"
            name="i-lucide-grip-vertical"
            class="mr-1 size-4 shrink-0 cursor-grab text-dimmed max-sm:hidden"
          />
          <slot :item="item" :index="index" />
          <template v-if="!readonly">
            <IconButton
              v-if="!removable"
              icon="i-lucide-arrow-up-to-line"
              :label="$t('console.list.top', { name: nameOf(item) })"
              :aria-disabled="index === 0"
              @click="move(index, 0)"
            />
            <IconButton
              icon="i-lucide-arrow-up"
              :label="$t('console.list.up', { name: nameOf(item) })"
              :aria-disabled="index === 0"
              @click="move(index, index - 1)"
            />
            <IconButton
              icon="i-lucide-arrow-down"
              :label="$t('console.list.down', { name: nameOf(item) })"
              :aria-disabled="index === items.length - 1"
              @click="move(index, index + 1)"
            />
            <IconButton
              v-if="removable"
              :class="{ invisible: isFixed?.(item) }"
              icon="i-lucide-trash-2"
              :label="$t('console.list.remove', { name: nameOf(item) })"
              @click="remove(item, index)"
            />
          </template>
        </div>
        <slot name="below" :item="item" :index="index" />
      </li>
    </ol>
    <p role="status" class="sr-only">{{ announcement }}</p>
  </div>
</template>
