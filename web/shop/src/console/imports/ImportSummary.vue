<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import type { Summary } from './documents'

/** The totals of a preview or report, and the facts to check before importing. */
defineProps<{ summary: Summary; stage: 'preview' | 'report' }>()
const { money, number } = useFormat()

const COUNTS = ['createdProducts', 'created', 'changed', 'unchanged', 'skipped', 'refused'] as const
</script>

<template>
  <div class="space-y-5 border-t border-default pt-6">
    <dl class="flex flex-wrap gap-x-10 gap-y-3">
      <div v-for="name in summary.kind === 'PRODUCTS' ? COUNTS : COUNTS.slice(1)" :key="name">
        <dt class="text-sm text-muted">
          {{
            $t(
              name === 'created' && summary.kind !== 'PRODUCTS'
                ? 'consoleImports.kinds.CREATED'
                : `consoleImports.counts.${name}`,
            )
          }}
        </dt>
        <dd
          class="figures text-heading font-semibold"
          :class="name === 'refused' && summary.refused > 0 ? 'text-error' : 'text-highlighted'"
        >
          {{ number(summary[name]) }}
        </dd>
      </div>
    </dl>
    <dl
      class="grid max-w-4xl gap-x-6 gap-y-2 text-sm [overflow-wrap:anywhere] sm:grid-cols-[max-content_1fr] [&>dt]:text-muted"
    >
      <template v-if="stage === 'preview' && summary.samplePrices.length > 0">
        <dt>{{ $t('consoleImports.summary.prices') }}</dt>
        <dd>
          <p v-for="sample in summary.samplePrices" :key="sample.line">
            <span v-if="sample.price" class="figures font-medium text-highlighted">{{ money(sample.price) }}</span>
            {{ sample.name }}
          </p>
        </dd>
      </template>
      <template v-if="summary.totals.length > 0">
        <dt>{{ $t('consoleOrders.total') }}</dt>
        <dd class="font-medium text-highlighted">{{ summary.totals.map(money).join(' + ') }}</dd>
      </template>
      <template v-if="summary.createdCategories > 0">
        <dt>{{ $t('consoleImports.summary.categories', { n: number(summary.createdCategories) }) }}</dt>
        <dd>{{ summary.categoryPaths.join(', ') }}</dd>
      </template>
      <template v-if="summary.unusedColumns.length > 0">
        <dt>{{ $t('consoleImports.summary.unused') }}</dt>
        <dd>{{ summary.unusedColumns.join(', ') }}</dd>
      </template>
      <template v-if="summary.drafts > 0">
        <dt>{{ $t('consoleImports.summary.drafts') }}</dt>
        <dd>{{ $t('consoleImports.summary.draftsText', { n: number(summary.drafts) }, summary.drafts) }}</dd>
      </template>
      <template v-if="summary.images > 0">
        <dt>{{ $t('consoleImports.fields.images') }}</dt>
        <dd v-if="stage === 'preview'">{{ $t('consoleImports.summary.images', { n: number(summary.images) }) }}</dd>
        <dd v-else>
          {{
            $t('consoleImports.summary.downloaded', {
              done: number(summary.imagesDownloaded),
              total: number(summary.images),
            })
          }}
        </dd>
      </template>
      <template v-if="summary.stockKept > 0">
        <dt>{{ $t('consoleImports.fields.stock') }}</dt>
        <dd>{{ $t('consoleImports.summary.stockKept', { n: number(summary.stockKept) }, summary.stockKept) }}</dd>
      </template>
    </dl>
    <p v-if="summary.refused > 0" class="text-sm text-error">{{ $t('consoleImports.summary.refused') }}</p>
  </div>
</template>
