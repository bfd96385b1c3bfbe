<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import { KIND_PAGES } from '../imports/jobs'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import type { Report } from './documents'
import ReportList from './ReportList.vue'

/** The old shop's counts and totals beside this shop's, and what did not move. */
defineProps<{ report: Report; isDownloading: boolean }>()
const { money, number } = useFormat()

const WARNING = { icon: 'i-lucide-triangle-alert', tone: 'warning' } as const
const leftOut = ({ sourceCount, shopCount, leftOut }: Report['kinds'][number]) =>
  Math.max(sourceCount - shopCount, leftOut.length)
</script>

<template>
  <section class="space-y-4 text-sm">
    <SectionHead :title="$t('consoleMove.report.title')" class="text-base" />
    <table class="w-full" :aria-label="$t('consoleMove.report.title')">
      <thead class="text-xs text-muted">
        <tr class="text-right *:pb-2 *:font-medium">
          <th scope="col" class="text-left">{{ $t('consoleMove.report.kind') }}</th>
          <th scope="col">{{ $t('consoleMove.report.source') }}</th>
          <th scope="col">{{ $t('consoleMove.report.shop') }}</th>
        </tr>
      </thead>
      <tbody class="divide-y divide-(--ui-border-muted) border-y border-default">
        <tr v-for="row in report.kinds" :key="row.kind" class="align-top *:py-2.5">
          <th scope="row" class="text-left font-normal">
            <div class="grid gap-x-6 sm:grid-cols-[10rem_8rem_auto]">
              <ConsoleLink :to="{ name: KIND_PAGES[row.kind] }" class="font-medium text-highlighted hover:underline">
                {{
                  $t(
                    row.kind === 'PRODUCTS' ? 'consoleMove.report.variants' : `consoleImports.records.${row.kind}.name`,
                  )
                }}
              </ConsoleLink>
              <OutcomeTag v-if="!row.isComplete" v-bind="WARNING" :text="$t('consoleMove.report.unfinished')" />
              <OutcomeTag
                v-else-if="leftOut(row) > 0"
                v-bind="WARNING"
                :text="$t('consoleMove.report.leftOut', { n: number(leftOut(row)) })"
              />
              <OutcomeTag
                v-else-if="row.totals.some(({ source, shop }) => money(source) !== money(shop))"
                v-bind="WARNING"
                :text="$t('consoleMove.report.differs')"
              />
              <OutcomeTag v-else icon="i-lucide-check" tone="good" :text="$t('consoleMove.report.complete')" />
              <TimeText :at="row.importedAt" class="text-muted max-sm:hidden" />
            </div>
          </th>
          <td v-for="side in ['source', 'shop'] as const" :key="side" class="figures pl-3 text-right">
            {{ number(row[`${side}Count`]) }}
            <p v-for="total in row.totals" :key="total.source.currencyCode" class="text-muted">
              {{ money(total[side]) }}
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <ReportList
      v-for="row in report.kinds"
      v-slot="{ item }"
      :key="row.kind"
      :title="$t('consoleMove.report.leftOutOf', { kind: $t(`consoleImports.records.${row.kind}.name`) })"
      :count="leftOut(row)"
      :items="row.leftOut"
    >
      <span v-if="row.kind !== 'SETTINGS'" class="text-muted">
        {{
          item.line ? $t(`consoleMove.report.${item.fileName.includes('://') ? 'id' : 'line'}`, item) : item.fileName
        }}
      </span>
      <span lang="en">{{ item.message }}</span>
    </ReportList>
    <ReportList
      v-slot="{ item }"
      :title="$t('consoleMove.report.brokenUrls')"
      :count="report.brokenUrlCount"
      :items="report.brokenUrls"
    >
      <span>
        {{ item.path }}
        <span v-if="item.target" class="text-muted">→ {{ item.target }}</span>
      </span>
      <ConsoleLink
        :to="{ name: 'console-redirects', query: { from: item.target ?? item.path } }"
        class="ml-auto text-primary hover:underline"
      >
        {{ $t('consoleRedirects.missing.action') }}
      </ConsoleLink>
    </ReportList>
    <p v-if="isDownloading" class="border-l-2 border-info py-1 pl-4">{{ $t('consoleMove.report.downloading') }}</p>
    <p v-else-if="report.remoteImages > 0" class="border-l-2 border-warning py-1 pl-4">
      {{ $t('consoleSetup.remoteImages', { n: number(report.remoteImages) }, report.remoteImages) }}
    </p>
    <p class="text-muted">
      {{ report.remoteImages === 0 ? $t('consoleMove.report.noRemoteImages') : '' }}
      {{ report.brokenUrlCount === 0 ? $t('consoleMove.report.noBrokenUrls') : '' }}
      {{ $t('consoleMove.report.next') }}
    </p>
    <slot />
  </section>
</template>
