<script setup lang="ts">
defineProps<{ name: string; label: string; help?: string }>()
const isOn = defineModel<boolean>({ required: true })
</script>

<template>
  <UFormField :name="name" :help="help">
    <label class="flex items-center gap-2">
      <input v-model="isOn" type="checkbox" class="size-4 shrink-0 accent-primary" />
      {{ label }}
    </label>
  </UFormField>
</template>
