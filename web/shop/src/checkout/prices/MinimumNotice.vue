<script setup lang="ts">
import type { ResultOf } from '@/graphql/tada'
import { useFormat } from '@/ui/useFormat'
import type { BelowMinimumFields } from '@/cart/documents'

/** The amount that a cart lacks for the minimum order value, if any. */
defineProps<{ below?: ResultOf<typeof BelowMinimumFields> | null }>()
const { money } = useFormat()
</script>

<template>
  <p v-if="below" role="alert" class="border-l-2 border-warning py-1 pl-4 text-sm">
    {{ $t('checkout.minimum', { minimum: money(below.minimum), missing: money(below.missing) }) }}
    <slot />
  </p>
</template>
