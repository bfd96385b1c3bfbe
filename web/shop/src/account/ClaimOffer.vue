<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { RouterLink, useRoute } from 'vue-router'
import { ClaimOfferQuery } from './documents'

const route = useRoute()
/** In a shop that has moved, every visitor sees the offer, so it does not reveal who is a customer. */
const { data } = useQuery({ query: ClaimOfferQuery })
</script>

<template>
  <p v-if="data?.hasImportedCustomers && data.passwordResetByMail" class="mt-8 text-muted">
    {{ $t('account.claim.offer') }}
    <RouterLink
      :to="{ name: 'forgotten-password', query: { ...route.query, claim: '1' } }"
      class="font-medium text-primary underline underline-offset-4"
    >
      {{ $t('account.claim.title') }}
    </RouterLink>
  </p>
</template>
