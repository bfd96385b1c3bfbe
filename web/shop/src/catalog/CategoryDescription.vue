<script setup lang="ts">
import { computed } from 'vue'
import RichText from '@/ui/RichText.vue'
import { useDepartmentText } from './useDepartmentText'

const props = defineProps<{ text: string | null; html: string | null }>()
const { departmentText, departmentLang } = useDepartmentText()

/** The demo's translations are plain text. */
const isTranslated = computed(() => props.text && departmentText(props.text) !== props.text)
</script>

<template>
  <div
    v-if="text || html"
    :lang="departmentLang(text)"
    class="list-text mt-3 max-w-[56ch] wrap-anywhere text-muted md:text-lg"
  >
    <RichText v-if="html && !isTranslated" :html="html" />
    <p v-else class="whitespace-pre-line">{{ departmentText(text) }}</p>
  </div>
</template>
