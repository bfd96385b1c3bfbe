<script setup lang="ts">
import { useSession } from '@/account/useSession'
import type { Permission } from '@/graphql/session'

/** Disables every control of the form inside, and says why, unless the user has the permission. */
defineProps<{ permission: Permission }>()
const { can } = useSession()
</script>

<template>
  <slot v-if="can(permission)" />
  <fieldset v-else disabled class="min-w-0">
    <legend class="mb-4 flex items-center gap-2 text-sm text-muted">
      <UIcon name="i-lucide-lock" class="size-4 shrink-0" />
      {{ $t('console.readOnly') }}
    </legend>
    <slot />
  </fieldset>
</template>
