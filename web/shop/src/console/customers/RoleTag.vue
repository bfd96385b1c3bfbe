<script setup lang="ts">
import OutcomeTag from '../parts/OutcomeTag.vue'
import type { Customer } from './useCustomers'

/** An account's role. A guest has none. */
defineProps<{ customer: Pick<Customer, 'role' | 'isGuest'> }>()
</script>

<template>
  <OutcomeTag v-if="customer.isGuest" :text="$t('consoleCustomers.guest')" icon="i-lucide-user-round-x" tone="quiet" />
  <OutcomeTag
    v-else
    :text="$t(`consoleCustomers.roles.${customer.role}`)"
    :icon="customer.role === 'ADMIN' ? 'i-lucide-shield-check' : 'i-lucide-user-round'"
    :tone="customer.role === 'ADMIN' ? 'good' : 'quiet'"
  />
</template>
