<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SettingsSection from '../settings/SettingsSection.vue'
import OwnAdminNotice from '../setup/OwnAdminNotice.vue'
import { useSetup } from '../setup/useSetup'
import ConnectionCard from './ConnectionCard.vue'
import { useConnections } from './useConnections'
import type { ConnectionKind } from './useConnections'

defineProps<{ id: string; kinds: ConnectionKind[] }>()
const { setup, error, refresh } = useSetup()
const { connections, error: connectionsError, refresh: refreshConnections } = useConnections(refresh)
</script>

<template>
  <SettingsSection :id="id">
    <FaultNotice v-if="error && !setup" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!setup" :count="4 * kinds.length" />
    <template v-else>
      <FaultNotice v-if="connectionsError" :fault="connectionsError" @retry="refreshConnections" />
      <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
      <ConnectionCard
        v-for="kind in kinds"
        :key="kind"
        :kind="kind"
        :setup="setup"
        :connections="connections"
        @changed="refreshConnections"
      />
    </template>
  </SettingsSection>
</template>
