<script setup lang="ts">
import { nextTick, useTemplateRef } from 'vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import OptionValuesInput from './OptionValuesInput.vue'
import type { Group } from './productForm'
import { MAX_OPTIONS } from './variants'
import type { EditedOption } from './variants'

/** A product's options, each with the values to add. `group` is the saved product, and `errors` are by field name. */
const props = defineProps<{ group?: Group; errors?: Record<string, string> }>()
const options = defineModel<EditedOption[]>({ required: true })
const root = useTemplateRef('root')

const savedValues = ({ previousName }: EditedOption) =>
  props.group?.options.find(({ name }) => name === previousName)?.values.join(' · ')

async function add() {
  const index = options.value.push({ name: '', values: [] }) - 1
  await nextTick()
  root.value?.querySelector<HTMLElement>(`[name=optionName${index}]`)?.focus()
}
</script>

<template>
  <div ref="root" class="space-y-3">
    <div v-for="(option, index) in options" :key="index" class="flex items-start gap-1">
      <div class="grid min-w-0 flex-1 gap-x-4 gap-y-2 sm:grid-cols-[10rem_minmax(0,1fr)]">
        <UFormField
          :name="`optionName${index}`"
          :label="$t('consoleProducts.options.name', { n: index + 1 })"
          :error="errors?.[`optionName${index}`]"
        >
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
          :label="$t(`consoleProducts.options.${option.previousName ? 'moreValues' : 'values'}`, { n: index + 1 })"
          :help="savedValues(option) ?? (group && $t('consoleProducts.options.firstValue', group.variantCount))"
          :error="errors?.[`optionValues${index}`]"
          :ui="{ help: 'line-clamp-2' }"
        >
          <OptionValuesInput v-model="option.values" />
        </UFormField>
      </div>
      <QuietButton
        v-if="options.length > 1"
        class="mt-6"
        icon="i-lucide-arrow-up"
        :disabled="index === 0"
        :aria-label="$t('consoleProducts.options.moveUp', { n: index + 1 })"
        @click="options.splice(index - 1, 0, ...options.splice(index, 1))"
      />
      <QuietButton
        class="mt-6"
        icon="i-lucide-trash-2"
        :aria-label="$t('consoleProducts.options.remove', { n: index + 1 })"
        @click="options.splice(index, 1)"
      />
    </div>
    <p v-if="options.length > 0" class="text-sm text-muted">
      {{ $t('consoleProducts.options.valuesHelp') }}
      {{ (group?.options.length ?? 0) > 1 ? $t('consoleProducts.options.combineHelp') : '' }}
    </p>
    <SecondaryButton v-if="options.length < MAX_OPTIONS" icon="i-lucide-plus" @click="add">
      {{ $t(options.length === 0 ? 'consoleProducts.options.addFirst' : 'consoleProducts.options.addAnother') }}
    </SecondaryButton>
  </div>
</template>
