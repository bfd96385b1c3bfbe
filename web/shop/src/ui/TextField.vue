<script setup lang="ts">
/** A labelled text input with its error. Other attributes pass through to the input. */
defineProps<{ name: string; label: string; help?: string; optional?: boolean }>()
const text = defineModel<string>({ required: true })
defineOptions({ inheritAttrs: false })
</script>

<template>
  <UFormField :name="name" :label="label" :help="help" :hint="optional ? $t('ui.optional') : undefined">
    <UInput v-model="text" size="lg" class="w-full" v-bind="$attrs" />
  </UFormField>
</template>
