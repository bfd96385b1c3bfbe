<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { lookOfDelivery } from './outcomes'

const props = defineProps<{ outcome: string }>()
const { t, te } = useI18n()

const look = computed(() => lookOfDelivery(props.outcome))
const key = computed(() => `consoleOrders.delivery.${props.outcome}`)
</script>

<template>
  <OutcomeTag :text="te(key) ? t(key) : outcome" :icon="look.icon" :tone="look.tone" />
</template>
