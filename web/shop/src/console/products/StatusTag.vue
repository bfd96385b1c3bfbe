<script setup lang="ts">
import { computed } from 'vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Status } from './productForm'

const props = defineProps<{ status: Status; unlisted?: boolean }>()
const shown = computed(() => (props.unlisted && props.status !== 'draft' ? 'unlisted' : props.status))

const LOOKS = {
  active: { icon: 'i-lucide-circle-check', tone: 'good' },
  draft: { icon: 'i-lucide-circle-dashed', tone: 'quiet' },
  mixed: { icon: 'i-lucide-contrast', tone: 'busy' },
  unlisted: { icon: 'i-lucide-eye-off', tone: 'quiet' },
} as const
</script>

<template>
  <OutcomeTag :text="$t(`consoleProducts.statuses.${shown}`)" v-bind="LOOKS[shown]" />
</template>
