<script setup lang="ts">
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useConnectionTest } from './useConnections'
import type { ConnectionKind } from './useConnections'

/** The test button in a wrapping row of buttons. Its result gets a line below that row. */
const props = defineProps<{ kind: ConnectionKind }>()
const { user } = useSession()
const { run, result, userErrors, fault, pending } = useConnectionTest(props.kind)
</script>

<template>
  <SecondaryButton :loading="pending" @click="run()">
    {{ $t(`consoleConnections.${kind}.test`) }}
  </SecondaryButton>
  <p
    role="status"
    class="text-sm wrap-anywhere"
    :class="[result ? 'order-last w-full' : 'sr-only', result?.failure ? 'text-error' : 'text-success']"
  >
    <template v-if="result?.failure">
      {{ $t('consoleConnections.testFailed') }}
      <span lang="en">{{ result.failure }}</span>
    </template>
    <template v-else-if="result">{{ $t(`consoleConnections.${kind}.tested`, { email: user?.email }) }}</template>
  </p>
  <ActionErrors domain="console" :errors="userErrors" :fault="fault" class="order-last w-full" />
</template>
