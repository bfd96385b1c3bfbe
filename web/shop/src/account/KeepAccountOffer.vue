<script setup lang="ts">
import KeepAccountForm from './KeepAccountForm.vue'
import { useSession } from './useSession'

/** Offers a guest an account after ordering, and then shows the confirmation in the same place. */
const { user } = useSession()
</script>

<template>
  <section v-if="user" class="max-w-md">
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('account.guest.keepTitle') }}</h2>
    <p role="status" class="mt-2 wrap-anywhere text-muted">
      {{ user.isGuest ? $t('account.guest.keepText', { email: user.email }) : $t('account.guest.kept') }}
    </p>
    <KeepAccountForm v-if="user.isGuest" :user="user" class="mt-6" />
  </section>
</template>
