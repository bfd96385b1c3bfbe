<script setup lang="ts">
/** The tags of an order, a customer or products. */
defineProps<{ label?: string; maxLength?: number }>()
const tags = defineModel<string[]>({ required: true })
</script>

<template>
  <UFormField name="tags" :label="label ?? $t('console.tags.label')" :help="$t('console.tags.help')">
    <UInputTags
      v-model="tags"
      :max-length="maxLength ?? 40"
      add-on-blur
      add-on-paste
      class="w-full"
      :ui="{ input: 'focus:shadow-[0_2px_0_var(--ui-primary)]' }"
    />
  </UFormField>
</template>
