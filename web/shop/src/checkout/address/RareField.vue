<script setup lang="ts">
import { ref, watch } from 'vue'
import TextField from '@/ui/TextField.vue'
import FoldButton from '../FoldButton.vue'

/** An optional field that few need. If `folded`, it is a button until it is pressed or has a value. */
const props = defineProps<{ name: string; label: string; autocomplete: string; folded?: boolean }>()
const text = defineModel<string>({ required: true })
const isOpen = ref(!props.folded)
const wasPressed = ref(false)
watch(text, (value) => (isOpen.value ||= value !== ''), { immediate: true })
</script>

<template>
  <TextField v-if="isOpen" v-model="text" :name :label :autocomplete :autofocus="wasPressed" optional />
  <div v-else>
    <FoldButton @click="isOpen = wasPressed = true">{{ label }}</FoldButton>
    <!-- Autofill fills only fields that exist. -->
    <input v-model="text" :autocomplete class="sr-only" tabindex="-1" aria-hidden="true" />
  </div>
</template>
