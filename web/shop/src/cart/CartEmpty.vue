<script setup lang="ts">
import { useSession } from '@/account/useSession'

/** An empty cart, with links to the products and, for a shopper who has just ordered, to the orders. */
defineEmits<{ leave: [] }>()
const { user } = useSession()
</script>

<template>
  <div>
    <p class="text-heading font-semibold text-highlighted">{{ $t('cart.empty.title') }}</p>
    <p class="mt-3 max-w-prose text-muted">{{ $t('cart.empty.text') }}</p>
    <div class="mt-6 flex flex-wrap gap-3">
      <UButton :to="{ name: 'products' }" size="lg" @click="$emit('leave')">{{ $t('cart.empty.browse') }}</UButton>
      <UButton v-if="user" :to="{ name: 'orders' }" color="neutral" variant="outline" size="lg" @click="$emit('leave')">
        {{ $t('cart.replaced.orders') }}
      </UButton>
    </div>
  </div>
</template>
