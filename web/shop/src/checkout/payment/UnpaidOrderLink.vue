<script setup lang="ts">
import { RouterLink } from 'vue-router'

/** Leads to the unpaid order that has a discount code's last use. */
defineProps<{ id: string }>()
</script>

<template>
  <RouterLink :to="{ name: 'order', params: { id } }" class="block w-fit text-sm text-default underline">
    {{ $t('checkout.unpaid.view') }}
  </RouterLink>
</template>
