<script setup lang="ts">
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { MAX_OPTIONS } from './variants'
import type { NewOption } from './variants'

/** The options of a new product, each with its values. */
const options = defineModel<NewOption[]>({ required: true })

// Not a comma, which values such as "0,5 l" contain.
const VALUE_SEPARATOR = /[\n\t]/
</script>

<template>
  <div v-for="(option, index) in options" :key="index" class="flex items-start gap-1">
    <div class="grid min-w-0 flex-1 gap-x-4 gap-y-2 sm:grid-cols-[12rem_minmax(0,1fr)]">
      <UFormField :name="`optionName${index}`" :label="$t('consoleProducts.options.name', { n: index + 1 })">
        <UInput
          v-model="option.name"
          maxlength="255"
          class="w-full"
          autocomplete="off"
          :placeholder="$t('consoleProducts.options.nameHint')"
        />
      </UFormField>
      <UFormField
        :name="`optionValues${index}`"
        :label="$t('consoleProducts.options.values', { n: index + 1 })"
        :help="$t('consoleProducts.options.valuesHelp')"
      >
        <UInputTags
          v-model="option.values"
          :delimiter="VALUE_SEPARATOR"
          :max-length="255"
          add-on-blur
          class="w-full"
          :ui="{ input: 'focus:shadow-[0_2px_0_var(--ui-primary)]' }"
        />
      </UFormField>
    </div>
    <QuietButton
      class="mt-6"
      icon="i-lucide-trash-2"
      :aria-label="$t('consoleProducts.options.remove', { n: index + 1 })"
      @click="options.splice(index, 1)"
    />
  </div>
  <SecondaryButton
    v-if="options.length < MAX_OPTIONS"
    icon="i-lucide-plus"
    @click="options.push({ name: '', values: [] })"
  >
    {{ $t(options.length === 0 ? 'consoleProducts.options.addFirst' : 'consoleProducts.options.addAnother') }}
  </SecondaryButton>
</template>
