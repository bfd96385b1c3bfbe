<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { lookOfStatus } from './outcomes'

const props = defineProps<{ status: string; pickup?: boolean }>()
const { t, te } = useI18n()

const look = computed(() => lookOfStatus(props.status))
const key = computed(() => {
  const ofPickup = `consoleOrders.pickupStatus.${props.status}`
  return props.pickup && te(ofPickup) ? ofPickup : `consoleOrders.status.${props.status}`
})
</script>

<template>
  <OutcomeTag :text="te(key) ? t(key) : status" :icon="look.icon" :tone="look.tone" />
</template>
