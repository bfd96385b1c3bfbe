<script setup lang="ts">
import { useId } from 'vue'
import type { Group, ProductForm } from './productForm'
import { splitValues } from './variants'

/** A variant's value for each option. The values of the other variants are suggested. */
const props = defineProps<{ group: Group }>()
const options = defineModel<ProductForm['options']>({ required: true })
const id = useId()
const savedValues = (option: string) => props.group.options.find(({ name }) => name === option)?.values
const isList = ({ name, value }: ProductForm['options'][number]) =>
  splitValues(value).length > 1 && !savedValues(name)?.includes(value)
</script>

<template>
  <UFormField v-slot="{ error }" name="options">
    <div class="grid gap-4 sm:auto-cols-fr sm:grid-flow-col">
      <div v-for="(option, index) in options" :key="option.name">
        <label :for="`${id}-${index}`" class="mb-1 block text-sm font-medium text-default">{{ option.name }}</label>
        <input
          :id="`${id}-${index}`"
          v-model="option.value"
          :list="`${id}-${index}-values`"
          :aria-invalid="Boolean(error)"
          maxlength="255"
          autocomplete="off"
          class="h-8 w-full rounded-md border border-accented bg-default px-2.5 text-base text-highlighted aria-invalid:border-error md:text-sm"
        />
        <datalist :id="`${id}-${index}-values`">
          <option v-for="value in savedValues(option.name)" :key="value" :value="value" />
        </datalist>
        <p v-if="isList(option)" role="status" class="mt-1 text-sm text-warning">
          {{ $t('consoleProducts.options.oneValue') }}
        </p>
      </div>
    </div>
  </UFormField>
</template>
