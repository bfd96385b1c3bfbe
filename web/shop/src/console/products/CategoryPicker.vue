<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useCategoryTree } from './useProducts'

/** A product's categories, and a searchable list to choose them from. */
defineProps<{ label?: string }>()
const chosen = defineModel<string[]>({ required: true })
const { categories, pathOf } = useCategoryTree()
const catalogLanguage = useCatalogLanguage()

const isOpen = ref(false)
const search = ref('')
const matches = computed(() =>
  categories.value.filter(({ path }) => path.toLowerCase().includes(search.value.trim().toLowerCase())),
)
</script>

<template>
  <fieldset class="min-w-0 space-y-2 text-sm">
    <legend class="mb-1 font-medium text-default">{{ label ?? $t('consoleProducts.fields.categoryIds') }}</legend>
    <ul v-if="chosen.length > 0" class="flex flex-wrap gap-1.5">
      <li v-for="id in chosen" :key="id" class="flex items-center rounded bg-elevated pl-2 text-highlighted">
        <span :lang="catalogLanguage" class="[overflow-wrap:anywhere]">{{ pathOf(id) }}</span>
        <QuietButton
          size="xs"
          icon="i-lucide-x"
          :aria-label="$t('consoleProducts.categories.remove', { name: pathOf(id) })"
          @click="chosen = chosen.filter((other) => other !== id)"
        />
      </li>
    </ul>
    <SecondaryButton
      size="sm"
      :trailing-icon="isOpen ? 'i-lucide-chevron-up' : 'i-lucide-chevron-down'"
      :aria-expanded="isOpen"
      @click="isOpen = !isOpen"
    >
      {{ $t('consoleProducts.categories.choose') }}
    </SecondaryButton>
    <div v-if="isOpen" class="rounded-md border border-accented">
      <input
        v-model="search"
        type="search"
        class="h-8 w-full rounded-t-md border-b border-default px-2.5 text-highlighted"
        :aria-label="$t('consoleProducts.categories.search')"
        :placeholder="$t('consoleProducts.categories.search')"
        @keydown.enter.prevent
      />
      <div class="max-h-56 overflow-y-auto py-1">
        <label
          v-for="category in matches"
          :key="category.id"
          class="flex cursor-pointer items-center gap-2 px-2.5 py-1.5 hover:bg-muted"
        >
          <input v-model="chosen" type="checkbox" :value="category.id" class="size-4 shrink-0 accent-primary" />
          <span :lang="catalogLanguage" class="[overflow-wrap:anywhere]">{{ category.path }}</span>
        </label>
        <p v-if="matches.length === 0" class="px-2.5 py-1.5 text-muted">
          {{ $t('consoleProducts.categories.noMatch') }}
        </p>
      </div>
    </div>
  </fieldset>
</template>
