<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import MessageTabs from '../messages/MessageTabs.vue'
import CopyId from '../parts/values/CopyId.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import BackupSection from './BackupSection.vue'
import ProblemList from './ProblemList.vue'
import { useProblems } from './useStatus'

const { problems, error, refresh } = useProblems()
const monitorUrl = `${location.origin}/health/shop`
</script>

<template>
  <PageHead :title="$t('console.system')" :text="$t('consoleStatus.lead')" />
  <MessageTabs current="status" />
  <div class="max-w-3xl space-y-10">
    <section>
      <SectionHead :title="$t('consoleStatus.problems')" />
      <FaultNotice v-if="error" :fault="error" @retry="refresh" />
      <LoadingLines v-else-if="!problems" :count="1" />
      <OutcomeTag
        v-else-if="problems.length === 0"
        :text="$t('consoleStatus.none')"
        icon="i-lucide-check"
        tone="good"
        class="text-sm"
      />
      <ProblemList v-if="problems?.length" :problems="problems" detailed />
    </section>
    <BackupSection />
    <section>
      <SectionHead :title="$t('consoleStatus.monitor.title')" />
      <p class="mb-2 text-sm text-toned">{{ $t('consoleStatus.monitor.text') }}</p>
      <CopyId :id="monitorUrl" :label="$t('consoleStatus.monitor.url')" whole />
    </section>
  </div>
</template>
