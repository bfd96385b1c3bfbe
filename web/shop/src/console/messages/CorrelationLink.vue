<script setup lang="ts">
import { RouterLink } from 'vue-router'
import CopyId from '../parts/values/CopyId.vue'
import { useCorrelatedOrder } from './useCorrelatedOrder'

/** A correlation id, to copy or to follow to its order. */
const props = defineProps<{ id: string }>()
const orderId = useCorrelatedOrder(() => props.id)
</script>

<template>
  <CopyId :id="id" :label="$t('consoleOrders.correlation')" />
  <RouterLink
    v-if="orderId"
    :to="{ name: 'console-order-technical', params: { id: orderId } }"
    class="ml-2 text-primary hover:underline"
  >
    {{ $t('consoleMessages.deadLetter.toOrder') }}
  </RouterLink>
</template>
