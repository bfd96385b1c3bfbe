<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import type { ImportRow } from '../imports/documents'
import ImportProgress from '../imports/ImportProgress.vue'
import ImportStatus from '../imports/ImportStatus.vue'
import { isRunning } from '../imports/jobs'
import { useFilters } from '../parts/lists/useFilters'

/** One row per import, with links to its lines. The slot holds the row's action. */
defineProps<{ jobs: readonly ImportRow[] }>()
const { money, number } = useFormat()
const { withChanges } = useFilters('from', 'import', 'lines')

const COUNTS = [
  { name: 'created', lines: 'CREATED', tone: '' },
  { name: 'changed', lines: 'CHANGED', tone: '' },
  { name: 'unchanged', lines: '', tone: 'text-muted' },
  { name: 'skipped', lines: 'SKIPPED', tone: 'text-warning' },
  { name: 'refused', lines: 'REFUSED', tone: 'text-error' },
  { name: 'notices', lines: 'NOTICE', tone: 'text-warning' },
  { name: 'imagesFailed', lines: 'IMAGE_FAILED', tone: 'text-error' },
] as const
</script>

<template>
  <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
    <li v-for="job in jobs" :key="job.id" class="flex items-center gap-3 py-2.5">
      <div class="grid min-w-0 grow items-center gap-x-6 gap-y-1 wrap-anywhere sm:grid-cols-[14rem_1fr]">
        <RouterLink :to="withChanges({ import: job.id })" class="group">
          <span v-if="job.kind" class="block font-medium text-highlighted group-hover:underline">
            {{ $t(`consoleImports.records.${job.kind}.name`) }}
          </span>
          <span class="block text-muted">{{ job.fileName }}</span>
        </RouterLink>
        <ImportProgress v-if="isRunning(job)" :job="job">
          {{ $t(`consoleImports.statuses.${job.status}`) }}
        </ImportProgress>
        <div v-else-if="job.failure">
          <ImportStatus :status="job.status" />
          <p lang="en">{{ job.failure.message }}</p>
          <RouterLink :to="withChanges({ import: job.id })" class="inline-block py-1 underline">
            {{ $t('consoleImports.lines.details') }}
          </RouterLink>
        </div>
        <div v-else-if="job.summary">
          <p class="flex flex-wrap gap-x-4">
            <template v-for="{ name, lines, tone } in COUNTS" :key="name">
              <RouterLink
                v-if="job.summary[name] > 0"
                :to="withChanges({ import: job.id, lines })"
                class="py-0.5 underline"
                :class="tone"
              >
                {{
                  $t(
                    `consoleMove.counts.${name === 'created' && job.kind === 'PRODUCTS' ? 'variants' : name}`,
                    { n: number(job.summary[name]) },
                    job.summary[name],
                  )
                }}
              </RouterLink>
            </template>
            <span v-if="COUNTS.every(({ name }) => !job.summary?.[name])" class="text-muted">
              {{ $t('console.none') }}
            </span>
          </p>
          <template v-if="job.status === 'READY'">
            <p v-if="job.summary.totals.length > 0" class="text-muted">
              {{ $t('consoleOrders.total') }}: {{ job.summary.totals.map(money).join(' + ') }}
            </p>
            <p v-else-if="job.summary.samplePrices[0]?.price" class="text-muted">
              {{
                $t('consoleMove.sample', {
                  name: job.summary.samplePrices[0].name,
                  price: money(job.summary.samplePrices[0].price),
                })
              }}
            </p>
          </template>
        </div>
      </div>
      <slot :job="job" />
    </li>
  </ul>
</template>
