<script setup lang="ts" generic="Item extends { id: string }">
import { refDebounced } from '@vueuse/core'
import { computed, ref, useId, watch } from 'vue'
import { useFaultText } from '@/ui/useErrorText'
import type { List } from '../lists/useList'

/** A combobox over a server's search results. Nuxt UI's InputMenu would add its styles to the storefront's style sheet. */
const props = defineProps<{
  name: string
  label: string
  placeholder: string
  results: Omit<List<Item>, 'refresh'>
  maxlength?: number
  /** Whether a text shows results. By default, all but the empty one do. */
  opensFor?: (text: string) => boolean
}>()
const emit = defineEmits<{ pick: [item: Item] }>()
defineSlots<{ default: (scope: { item: Item }) => unknown }>()
const search = defineModel<string>('search', { required: true })
const text = defineModel<string>('text', { default: '' })

const SEARCH_DELAY_MS = 200

const id = useId()
const faultText = useFaultText()
const isInUse = ref(false)
const active = ref(0)
const isOpen = computed(() => isInUse.value && (props.opensFor ?? Boolean)(text.value.trim()))
const isBusy = computed(() => props.results.fetching || search.value !== text.value.trim())
/** Never the results of an earlier text, which a quick Enter would pick. */
const options = computed(() => (isOpen.value && !isBusy.value ? props.results.rows : []))

watch(refDebounced(text, SEARCH_DELAY_MS), (settled) => (search.value = settled.trim()))
watch(text, () => (active.value = 0))

function move(step: number) {
  isInUse.value = true
  active.value = Math.max(0, Math.min(active.value + step, options.value.length - 1))
  document.getElementById(`${id}-${active.value}`)?.scrollIntoView({ block: 'nearest' })
}

/** A text that is no search, such as a URL, submits the form. */
function enter(event: KeyboardEvent) {
  if (isOpen.value || text.value.trim() === '') event.preventDefault()
  pick(options.value[active.value])
}

function dismiss(event: KeyboardEvent) {
  if (isOpen.value) {
    text.value = ''
    // A dialog around the field stays open.
    event.stopPropagation()
  }
  isInUse.value = false
}

function pick(item?: Item) {
  if (!item) return
  text.value = ''
  emit('pick', item)
}
</script>

<template>
  <UFormField :name="name" :label="label">
    <UInput
      v-model="text"
      role="combobox"
      icon="i-lucide-search"
      size="lg"
      class="w-full"
      :maxlength="maxlength ?? 200"
      aria-autocomplete="list"
      :placeholder="placeholder"
      :aria-expanded="options.length > 0"
      :aria-controls="id"
      :aria-activedescendant="options.length > 0 ? `${id}-${active}` : undefined"
      @focus="isInUse = true"
      @input="isInUse = true"
      @blur="isInUse = false"
      @keydown.down.prevent="move(1)"
      @keydown.up.prevent="move(-1)"
      @keydown.enter="enter"
      @keydown.esc="dismiss"
    />
    <div
      v-show="isOpen"
      class="absolute inset-x-0 top-10 z-20 rounded-md bg-default shadow-lg ring ring-accented"
      @mousedown.prevent
    >
      <ul
        v-show="options.length > 0"
        :id="id"
        role="listbox"
        tabindex="-1"
        :aria-label="label"
        class="max-h-80 overflow-y-auto p-1"
      >
        <li
          v-for="(item, index) in options"
          :id="`${id}-${index}`"
          :key="item.id"
          role="option"
          :aria-selected="index === active"
          class="cursor-pointer rounded p-2 wrap-anywhere hover:bg-muted aria-selected:bg-elevated"
          @click="pick(item)"
        >
          <slot :item="item" />
        </li>
      </ul>
      <div role="status">
        <p v-if="options.length === 0" class="p-3 text-muted">
          {{
            isBusy ? $t('console.loading') : results.error ? faultText(results.error) : $t('consoleDrafts.noResults')
          }}
        </p>
      </div>
    </div>
  </UFormField>
</template>
