<script setup lang="ts">
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { RecentImportsQuery } from './documents'
import ImportStatus from './ImportStatus.vue'

const { data, error, refresh } = usePolledQuery({ query: RecentImportsQuery, variables: {} }, 5000)
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <section v-else-if="data?.productImports.length">
    <SectionHead :title="$t('consoleImports.recent')" />
    <ul class="divide-y divide-(--ui-border-muted) border-t border-default text-sm">
      <li v-for="job in data.productImports" :key="job.id" class="flex flex-wrap items-baseline gap-x-6 gap-y-1 py-2.5">
        <RouterLink
          :to="{ query: { import: job.id } }"
          class="grow font-medium text-highlighted [overflow-wrap:anywhere] hover:text-primary"
        >
          {{ job.fileName }}
        </RouterLink>
        <ImportStatus :status="job.status" />
        <TimeText :at="job.createdAt" class="text-muted" />
      </li>
    </ul>
  </section>
</template>
