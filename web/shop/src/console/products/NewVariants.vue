<script setup lang="ts">
import { useLocations } from '../stock/useLocations'
import type { NewVariant } from './useNewVariants'
import { titleOf } from './variants'

/** One row per variant that Save will create. The placeholders show the defaults, and `errors` are by field name. */
defineProps<{ variants: readonly NewVariant[]; errors?: Record<string, string> }>()
const { locations, hasSeveral } = useLocations()

const cellsOf = ({ sku, price, stockPolicy }: Omit<NewVariant, 'key' | 'options' | 'entry'>) =>
  [
    { name: 'sku', label: 'sku', placeholder: sku, spellcheck: false } as const,
    { name: 'price', label: 'fields.price', placeholder: price, inputmode: 'decimal' } as const,
    { name: 'quantity', label: 'stock.quantity', placeholder: '0', inputmode: 'numeric' } as const,
  ].slice(0, stockPolicy === 'UNTRACKED' ? 2 : 3)
</script>

<template>
  <UFormField
    name="variants"
    :help="hasSeveral ? $t('consoleProducts.variants.stockedAt', { name: locations[0]?.name }) : undefined"
  >
    <ul class="divide-y divide-(--ui-border-muted) border-y border-default">
      <li v-for="{ key, options, entry, ...defaults } in variants" :key="key" class="py-2.5">
        <fieldset
          :disabled="entry.isCreated"
          :aria-label="titleOf(options)"
          class="grid min-w-0 grid-cols-[minmax(0,1fr)_5.5rem_5rem] gap-x-3 gap-y-1 sm:grid-cols-[minmax(0,1fr)_minmax(0,1.4fr)_7rem_6rem]"
        >
          <label
            class="flex items-center gap-2 font-medium text-highlighted [overflow-wrap:anywhere] max-sm:col-span-3"
          >
            <input v-model="entry.isIncluded" type="checkbox" class="size-4 shrink-0 accent-primary" />
            {{ titleOf(options) }}
            <span v-if="entry.isCreated" class="font-normal text-success">{{ $t('consoleProducts.saved') }}</span>
          </label>
          <UFormField
            v-for="{ name, label, ...input } in entry.isIncluded ? cellsOf(defaults) : []"
            :key="name"
            :name="`${name}-${key}`"
            :label="$t(`consoleProducts.${label}`)"
            :error="errors?.[`${name}-${key}`]"
            size="xs"
          >
            <UInput v-model="entry[name]" v-bind="input" size="md" class="w-full" autocomplete="off" />
          </UFormField>
        </fieldset>
      </li>
    </ul>
  </UFormField>
</template>
