<script setup lang="ts">
import { useRoute } from 'vue-router'

/** For a visitor who is back from the payment page, but may not see the order. */
const route = useRoute()
</script>

<template>
  <p class="max-w-prose text-lg">
    {{ $t(route.query.payment === 'returned' ? 'orders.link.returned' : 'orders.link.left') }}
  </p>
</template>
