<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { categoryLink } from './categoryLink'
import { useNamedDepartments } from './namedDepartments'
import { cardLink } from './productLink'
import SearchSuggestions from './SearchSuggestions.vue'
import type { Choice } from './SearchSuggestions.vue'
import { useCategories, useSuggestions } from './useCatalog'

const route = useRoute()
const router = useRouter()
const listId = useId()

const text = ref('')
const isOpen = ref(false)
/** A search text from the URL needs no suggestions. */
const isTyped = ref(false)
/** The index of the highlighted suggestion, or -1 for none. */
const at = ref(-1)

const typing = () => (isTyped.value ? text.value : '')
const { suggestions } = useSuggestions(typing)
const { categories } = useCategories(() => !isTyped.value)
const departments = useNamedDepartments(categories, typing)
const choices = computed((): Choice[] => [
  ...departments.value.map((department) => ({ id: department.id, department })),
  ...suggestions.value.map((product) => ({ id: product.id, product })),
])
const isShown = computed(() => isOpen.value && choices.value.length > 0)
const optionId = (index: number) => `${listId}-${index}`

watch(
  () => route.query.q,
  (q) => (text.value = typeof q === 'string' ? q : ''),
  { immediate: true },
)
watch(choices, () => (at.value = -1))
watch(
  () => route.fullPath,
  () => {
    isTyped.value = false
    close()
  },
)

function close() {
  isOpen.value = false
  at.value = -1
}

function typed() {
  isTyped.value = true
  isOpen.value = true
}

function move(by: number) {
  isOpen.value = true
  const stops = choices.value.length + 1
  at.value = ((at.value + 1 + by + stops) % stops) - 1
}

/** The first press closes the list; the second, as in every search field, empties it. */
function escape(event: KeyboardEvent) {
  if (isShown.value) event.preventDefault()
  close()
}

function search() {
  const chosen = choices.value[at.value]
  if (isShown.value && chosen) return open(chosen)
  const q = text.value.trim()
  close()
  void router.push({ name: 'products', query: q ? { q } : {} })
}

function open({ department, product }: Choice) {
  close()
  void router.push(product ? cardLink(product) : categoryLink(department.slug))
}

/** The list closes when the focus leaves the field and the list. */
function left(event: FocusEvent) {
  const field = event.currentTarget as HTMLElement
  if (!field.contains(event.relatedTarget as Node | null)) close()
}
</script>

<template>
  <form role="search" class="relative" @submit.prevent="search" @focusout="left">
    <UIcon name="i-lucide-search" class="pointer-events-none absolute top-2 left-3 size-5 text-dimmed" />
    <input
      v-model="text"
      type="search"
      name="q"
      class="h-9 w-full appearance-none rounded-md bg-elevated pr-3 pl-10 text-base text-highlighted ring ring-accented ring-inset placeholder:text-dimmed md:text-sm"
      enterkeyhint="search"
      autocomplete="off"
      role="combobox"
      aria-autocomplete="list"
      :aria-controls="listId"
      :aria-expanded="isShown"
      :aria-activedescendant="at >= 0 ? optionId(at) : undefined"
      :aria-label="$t('app.search')"
      :placeholder="$t('app.searchHint')"
      @input="typed"
      @keydown.down.prevent="move(1)"
      @keydown.up.prevent="move(-1)"
      @keydown.esc="escape"
    />
    <SearchSuggestions v-show="isShown" :id="listId" :choices="choices" :at="at" :option-id="optionId" @choose="open" />
    <p class="sr-only" role="status">
      {{ isShown ? $t('catalog.suggestions.count', choices.length) : '' }}
    </p>
  </form>
</template>
