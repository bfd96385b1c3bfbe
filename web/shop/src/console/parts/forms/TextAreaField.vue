<script setup lang="ts">
/** A `TextField` of several lines. */
defineProps<{ name: string; label: string; help?: string }>()
const text = defineModel<string>({ required: true })
defineOptions({ inheritAttrs: false })
</script>

<template>
  <UFormField :name="name" :label="label" :help="help">
    <UTextarea v-model="text" class="w-full" v-bind="$attrs" />
  </UFormField>
</template>
