<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Status } from './productForm'

defineProps<{ status: Status }>()

const LOOKS = {
  active: { icon: 'i-lucide-circle-check', tone: 'good' },
  draft: { icon: 'i-lucide-circle-dashed', tone: 'quiet' },
  mixed: { icon: 'i-lucide-contrast', tone: 'busy' },
} as const
</script>

<template>
  <OutcomeTag :text="$t(`consoleProducts.statuses.${status}`)" v-bind="LOOKS[status]" />
</template>
