<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import OwnAdminNotice from '../setup/OwnAdminNotice.vue'
import { useSetup } from '../setup/useSetup'
import ConnectionCard from './ConnectionCard.vue'
import { KINDS_BY_STEP } from './connectionState'
import { useConnections } from './useConnections'

const { setup, error, refresh } = useSetup()
const { connections, error: connectionsError, refresh: refreshConnections } = useConnections(refresh)
</script>

<template>
  <PageHead :title="$t('consoleConnections.title')" :text="$t('consoleConnections.lead')" />
  <FaultNotice v-if="error && !setup" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!setup" :count="6" />
  <div v-else class="max-w-3xl space-y-8">
    <FaultNotice v-if="connectionsError" :fault="connectionsError" @retry="refreshConnections" />
    <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
    <section v-for="(kinds, step) in KINDS_BY_STEP" :key="step" class="space-y-3">
      <SectionHead :title="$t(`consoleSetup.steps.${step}.title`)" />
      <ConnectionCard
        v-for="kind in kinds"
        :key="kind"
        :kind="kind"
        :setup="setup"
        :connections="connections"
        @changed="refreshConnections"
      />
    </section>
  </div>
</template>
