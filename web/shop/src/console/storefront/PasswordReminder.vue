<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { PasswordPageQuery } from './documents'

/** Staff pass the password page, so they would not notice that it is on. */
const EVERY_MS = 120_000

const { can } = useSession()
const { data } = usePolledQuery({ query: PasswordPageQuery, variables: {} }, EVERY_MS)
</script>

<template>
  <p
    v-if="data?.shop.passwordPage.enabled"
    class="mb-5 flex items-center gap-2 rounded border border-warning px-3 py-2 text-sm print:hidden"
  >
    <UIcon name="i-lucide-lock" class="size-4 shrink-0 text-warning" />
    <span>
      {{ $t('consoleStorefront.locked') }}
      <RouterLink v-if="can('SETTINGS_READ')" to="/console/settings/password" class="text-primary underline">
        {{ $t('consoleStorefront.managePassword') }}
      </RouterLink>
    </span>
  </p>
</template>
