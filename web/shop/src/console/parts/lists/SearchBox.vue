<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core'
import { ref, watch } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'

/** A debounced search field for a list. */
const props = defineProps<{ modelValue: string; label: string }>()
const emit = defineEmits<{ 'update:modelValue': [text: string] }>()

const REST_MS = 250

const text = ref(props.modelValue)
watch(
  () => props.modelValue,
  (value) => {
    if (value !== text.value.trim()) text.value = value
  },
)
const search = () => {
  if (text.value.trim() !== props.modelValue) emit('update:modelValue', text.value.trim())
}
const { start: searchLater, stop } = useTimeoutFn(search, REST_MS, { immediate: false })
// Changing the list's URL now would cancel a pending navigation to one of its rows.
onBeforeRouteLeave(stop)
</script>

<template>
  <form role="search" :aria-label="label" class="min-w-0" @submit.prevent="search">
    <UInput
      v-model="text"
      type="search"
      icon="i-lucide-search"
      class="w-full"
      autocomplete="off"
      :aria-label="label"
      :placeholder="label"
      @update:model-value="searchLater"
    />
  </form>
</template>
