<script setup lang="ts">
import { useFileDialog } from '@vueuse/core'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'

/** A button that asks for one file. */
const props = defineProps<{ accept: string }>()
const emit = defineEmits<{ choose: [file: File] }>()

const { open, onChange } = useFileDialog({ accept: props.accept, multiple: false, reset: true })
onChange((files) => files?.[0] && emit('choose', files[0]))
</script>

<template>
  <SecondaryButton icon="i-lucide-upload" @click="open()"><slot /></SecondaryButton>
</template>
