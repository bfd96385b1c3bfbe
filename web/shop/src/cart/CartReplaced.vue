<script setup lang="ts">
import { RouterLink } from 'vue-router'

/** Says that this tab's cart was ordered meanwhile, for example in another tab. */
</script>

<template>
  <div role="status" class="border-l-2 border-primary py-1 pl-4 text-sm">
    <p class="font-medium text-highlighted">{{ $t('cart.replaced.title') }}</p>
    <p class="mt-0.5 text-muted">
      {{ $t('cart.replaced.text') }}
      <RouterLink to="/orders" class="font-medium text-primary underline underline-offset-4">
        {{ $t('cart.replaced.orders') }}
      </RouterLink>
    </p>
  </div>
</template>
