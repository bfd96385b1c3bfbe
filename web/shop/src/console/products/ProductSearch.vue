<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSuggestions } from '@/catalog/useCatalog'
import type { ProductSummary } from '@/catalog/useCatalog'

/** Chosen products, and a search that adds more. The ids are those of products with all their variants. */
const props = defineProps<{
  label: string
  searchLabel: string
  chosen: readonly { id: string; name: string }[]
  max: number
}>()
const emit = defineEmits<{ add: [id: string]; remove: [id: string] }>()

const search = ref('')
const { suggestions, fetching } = useSuggestions(search)

const idOf = (product: ProductSummary) => product.group?.id ?? product.id
const matches = computed(() => suggestions.value.filter((product) => !props.chosen.some(({ id }) => id === idOf(product))))
const hasNoMatch = computed(() => search.value.trim().length > 1 && !fetching.value && matches.value.length === 0)
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="mb-1 font-medium text-default">{{ label }}</legend>
    <ul v-if="chosen.length > 0" class="flex flex-wrap gap-1.5">
      <li v-for="{ id, name } in chosen" :key="id" class="flex items-center rounded bg-elevated pl-2 text-highlighted">
        <span class="wrap-anywhere">{{ name }}</span>
        <UButton
          size="xs"
          color="neutral"
          variant="ghost"
          icon="i-lucide-x"
          :aria-label="$t('consoleSettings.products.remove', { name })"
          @click="emit('remove', id)"
        />
      </li>
    </ul>
    <div v-if="chosen.length < max" class="rounded-md border border-accented">
      <input
        v-model="search"
        type="search"
        class="h-9 w-full rounded-md px-2.5 text-highlighted"
        :aria-label="searchLabel"
        :placeholder="searchLabel"
        @keydown.enter.prevent
      />
      <button
        v-for="product in matches"
        :key="product.id"
        type="button"
        class="block w-full border-t border-default px-2.5 py-2 text-left wrap-anywhere hover:bg-muted"
        @click="emit('add', idOf(product))"
      >
        {{ $t('consoleSettings.products.add', { name: product.group?.name }) }}
      </button>
      <p v-if="hasNoMatch" class="border-t border-default px-2.5 py-2 text-muted">{{ $t('consoleSettings.products.noMatch') }}</p>
    </div>
  </fieldset>
</template>
