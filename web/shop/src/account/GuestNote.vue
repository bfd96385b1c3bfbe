<script setup lang="ts">
import { useSession } from './useSession'

/** Tells a guest what follows them into an account. */
const { user } = useSession()
</script>

<template>
  <p v-if="user?.isGuest" class="mt-4 wrap-anywhere text-muted">
    {{ $t('account.guest.moves', { email: user.email }) }}
  </p>
</template>
