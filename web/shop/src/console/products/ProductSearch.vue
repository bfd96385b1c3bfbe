<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { refDebounced } from '@vueuse/core'
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import { ProductTableQuery } from './documents'

/** Chosen products, and a search that adds more. The ids are those of products with all their variants. */
const props = defineProps<{
  label: string
  searchLabel: string
  chosen: readonly { id: string; name: string }[]
  max: number
}>()
const emit = defineEmits<{ add: [id: string, name: string]; remove: [id: string] }>()

const SEARCH_DELAY_MS = 200

const { can } = useSession()
const search = ref('')
const q = refDebounced(search, SEARCH_DELAY_MS)
const pause = computed(() => q.value.trim().length < 2)
const variables = computed(() => ({
  first: 8,
  filter: { q: q.value, grouped: true, includeUnlisted: can('CATALOGUE_READ') },
}))
const { data, fetching } = useQuery({ query: ProductTableQuery, variables, pause })

const found = computed(() =>
  pause.value ? [] : (data.value?.products.edges.flatMap(({ node }) => node.group ?? []) ?? []),
)
const matches = computed(() => found.value.filter((product) => !props.chosen.some(({ id }) => id === product.id)))
const hasNoMatch = computed(() => !pause.value && !fetching.value && matches.value.length === 0)
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="mb-1 font-medium text-default">{{ label }}</legend>
    <ul v-if="chosen.length > 0" class="flex flex-wrap gap-1.5">
      <li v-for="{ id, name } in chosen" :key="id" class="flex items-center rounded bg-elevated pl-2 text-highlighted">
        <span class="wrap-anywhere">{{ name }}</span>
        <QuietButton
          size="xs"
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
        @click="emit('add', product.id, product.name)"
      >
        {{ $t('consoleSettings.products.add', { name: product.name }) }}
      </button>
      <p v-if="hasNoMatch" class="border-t border-default px-2.5 py-2 text-muted">
        {{ $t('consoleSettings.products.noMatch') }}
      </p>
    </div>
  </fieldset>
</template>
