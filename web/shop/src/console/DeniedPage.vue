<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useSession } from '@/account/useSession'
import SecondaryButton from './parts/buttons/SecondaryButton.vue'

const route = useRoute()
const { user, isStaff } = useSession()

/** The page to open after logging in with another account. */
const next = computed(() => (typeof route.query.next === 'string' ? route.query.next : '/console'))
</script>

<template>
  <main id="content" class="grid min-h-dvh content-center bg-muted px-6 py-16">
    <div class="mx-auto w-full max-w-lg">
      <UIcon name="i-lucide-lock" class="size-8 text-muted" />
      <h1 class="mt-5 text-title font-semibold text-highlighted">{{ $t('console.denied.title') }}</h1>
      <p v-if="isStaff" class="mt-4 text-toned">{{ $t('console.denied.role') }}</p>
      <p v-else class="mt-4 text-toned">
        {{ user ? $t('console.denied.as', { name: user.username }) : $t('console.denied.anonymous') }}
      </p>
      <div class="mt-8 flex flex-wrap gap-3">
        <UButton v-if="isStaff" :to="{ name: 'console' }" size="lg">{{ $t('console.denied.start') }}</UButton>
        <UButton v-else :to="{ name: 'login', query: { next } }" size="lg">{{ $t('console.denied.login') }}</UButton>
        <SecondaryButton :to="{ name: 'home' }" size="lg">{{ $t('console.toShop') }}</SecondaryButton>
      </div>
    </div>
  </main>
</template>
