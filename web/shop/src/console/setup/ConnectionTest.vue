<script setup lang="ts">
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useConnectionTest } from './useSetup'
import type { ExternalService } from './useSetup'

const props = defineProps<{ service: ExternalService }>()
const { user } = useSession()
const { run, result, userErrors, fault, pending } = useConnectionTest(props.service)
</script>

<template>
  <div class="space-y-2">
    <UButton color="neutral" variant="outline" :loading="pending" @click="run()">
      {{ $t(`consoleSetup.connection.${service}.action`) }}
    </UButton>
    <p role="status" class="text-sm [overflow-wrap:anywhere]" :class="result?.failure ? 'text-error' : 'text-success'">
      <template v-if="result?.failure">
        {{ $t('consoleSetup.connection.failed') }} <span lang="en">{{ result.failure }}</span>
      </template>
      <template v-else-if="result">{{ $t(`consoleSetup.connection.${service}.done`, { email: user?.email }) }}</template>
    </p>
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </div>
</template>
