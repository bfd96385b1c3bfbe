<script setup lang="ts">
import type { ProductForm } from './productForm'
import type { NewVariant } from './useNewProduct'
import { titleOf } from './variants'

/** One row per combination of a new product's options. The placeholders show the defaults. */
defineProps<{ variants: readonly NewVariant[]; form: ProductForm }>()
</script>

<template>
  <UFormField name="variants">
    <ul class="divide-y divide-(--ui-border-muted) border-y border-default">
      <li v-for="{ key, options, defaultSku, entry } in variants" :key="key" class="py-2.5">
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
          <template v-if="entry.isIncluded">
            <UFormField :name="`sku-${key}`" :label="$t('consoleProducts.sku')" size="xs">
              <UInput
                v-model="entry.sku"
                size="md"
                :placeholder="defaultSku"
                class="w-full"
                autocomplete="off"
                spellcheck="false"
              />
            </UFormField>
            <UFormField :name="`price-${key}`" :label="$t('consoleProducts.fields.price')" size="xs">
              <UInput
                v-model="entry.price"
                size="md"
                :placeholder="form.price"
                inputmode="decimal"
                class="w-full"
                autocomplete="off"
              />
            </UFormField>
            <UFormField
              v-if="form.stockPolicy !== 'UNTRACKED'"
              :name="`quantity-${key}`"
              :label="$t('consoleProducts.stock.quantity')"
              size="xs"
            >
              <UInput
                v-model="entry.quantity"
                size="md"
                placeholder="0"
                inputmode="numeric"
                class="w-full"
                autocomplete="off"
              />
            </UFormField>
          </template>
        </fieldset>
      </li>
    </ul>
  </UFormField>
</template>
