<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import { fileSize } from '@/ui/fileSize'
import { useFormat } from '@/ui/useFormat'
import DetailList from '../parts/layout/DetailList.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useBackupStatus } from './useStatus'

const { backup, state, recoverable, error, refresh } = useBackupStatus()
const { dateTime, textRegion } = useFormat()

const LOOKS = {
  off: { icon: 'i-lucide-circle', tone: 'quiet' },
  failed: { icon: 'i-lucide-triangle-alert', tone: 'bad' },
  overdue: { icon: 'i-lucide-triangle-alert', tone: 'bad' },
  waiting: { icon: 'i-lucide-clock', tone: 'busy' },
  current: { icon: 'i-lucide-check', tone: 'good' },
} as const
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleStatus.backups.title')">
      <OutcomeTag
        v-if="backup !== undefined"
        v-bind="LOOKS[state]"
        :text="$t(`consoleStatus.backups.states.${state}`)"
        class="text-sm"
      />
    </SectionHead>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="backup === undefined" :count="3" />
    <p v-else-if="!backup" class="text-sm text-toned">{{ $t('consoleStatus.backups.off') }}</p>
    <DetailList v-else class="wrap-anywhere">
      <template v-if="recoverable">
        <dt>{{ $t('consoleStatus.backups.data') }}</dt>
        <dd>{{ recoverable }}</dd>
      </template>
      <dt>{{ $t('consoleStatus.backups.continuous') }}</dt>
      <dd v-if="backup.continuousFailure">
        <span lang="en" class="text-error">{{ backup.continuousFailure }}</span>
      </dd>
      <dd v-else-if="backup.recoverableFrom">
        {{ $t('consoleStatus.backups.since', { time: dateTime(backup.recoverableFrom) }) }}
      </dd>
      <dd v-else>{{ $t(backup.continuous ? 'consoleStatus.backups.starting' : 'consoleStatus.backups.periodic') }}</dd>
      <dt>{{ $t('consoleStatus.backups.last') }}</dt>
      <dd>{{ backup.lastSuccessAt ? dateTime(backup.lastSuccessAt) : $t('console.none') }}</dd>
      <template v-if="backup.lastName">
        <dt>{{ $t('consoleStatus.backups.file') }}</dt>
        <dd>
          {{ backup.lastName }}
          <span v-if="backup.lastSizeBytes" class="ml-1 whitespace-nowrap text-muted">
            {{ fileSize(backup.lastSizeBytes, textRegion) }}
          </span>
        </dd>
      </template>
      <template v-if="backup.failure">
        <dt>{{ $t('consoleStatus.backups.failure') }}</dt>
        <dd>
          <span lang="en" class="text-error">{{ backup.failure }}</span>
        </dd>
      </template>
      <dt>{{ $t('consoleStatus.backups.next') }}</dt>
      <dd>{{ dateTime(backup.nextAt) }}</dd>
      <dt>{{ $t('consoleStatus.backups.destination') }}</dt>
      <dd>{{ backup.destination }}</dd>
      <dt>{{ $t('consoleStatus.backups.encrypted') }}</dt>
      <dd>{{ $t(backup.encrypted ? 'consoleStatus.backups.withKey' : 'consoleStatus.backups.plain') }}</dd>
    </DetailList>
  </section>
</template>
