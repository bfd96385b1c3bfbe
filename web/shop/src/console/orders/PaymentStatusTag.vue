<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { lookOfPayment } from './outcomes'

defineProps<{ status: string }>()
</script>

<template>
  <OutcomeTag
    :text="$t(`consoleOrders.paymentStatus.${status}`)"
    v-bind="lookOfPayment(status === 'PENDING' ? 'UNPAID' : status)"
  />
</template>
