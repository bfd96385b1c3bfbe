<script setup lang="ts">
import { useDemo } from './useDemo'

defineProps<{ pending: boolean }>()
/** One-click logins. Only the demo shows them. */
defineEmits<{ choose: [login: { email: string; password: string }] }>()
const { demo } = useDemo()
</script>

<template>
  <section v-if="demo" class="max-w-sm">
    <h2 class="font-semibold text-highlighted">{{ $t('demo.logins.title') }}</h2>
    <p class="mt-1 text-sm text-muted">{{ $t('demo.logins.text') }}</p>
    <ul class="mt-4 space-y-2">
      <li v-for="login in demo.logins" :key="login.email">
        <UButton color="neutral" variant="outline" size="lg" block :disabled="pending" @click="$emit('choose', login)">
          {{ $t(`demo.logins.${login.role}`) }}
        </UButton>
      </li>
    </ul>
  </section>
</template>
