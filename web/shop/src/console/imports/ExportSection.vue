<script setup lang="ts">
import { ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { save } from '../parts/files/download'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useReading } from '../parts/data/useReading'
import { ExportQuery } from './documents'

/** Downloads the catalogue part by part, in the number format that the admin's spreadsheet expects. */
const { number } = useFormat()
const read = useReading()
/** Variants so far; null while no export is running. */
const count = ref<number | null>(null)
const hasFailed = ref(false)

async function download() {
  const decimalSeparator = number(0.5).includes(',') ? 'COMMA' : 'POINT'
  const parts: string[] = []
  let after: string | null = null
  count.value = 0
  hasFailed.value = false
  try {
    do {
      const { productExport }: ResultOf<typeof ExportQuery> = await read(ExportQuery, { after, decimalSeparator })
      parts.push(productExport.csv)
      count.value += productExport.variantCount
      after = productExport.nextCursor
    } while (after)
    save('products.csv', 'text/csv', parts.join(''))
  } catch {
    hasFailed.value = true
  } finally {
    count.value = null
  }
}
</script>

<template>
  <section id="export">
    <SectionHead :title="$t('consoleImports.export.title')" />
    <p class="max-w-prose text-sm text-muted">{{ $t('consoleImports.export.text') }}</p>
    <div class="mt-3 flex flex-wrap items-center gap-3">
      <SecondaryButton icon="i-lucide-download" :loading="count !== null" @click="download">
        {{ $t('consoleImports.export.action') }}
      </SecondaryButton>
      <p role="status" class="text-sm text-muted">
        {{ count ? $t('consoleImports.variants', { n: number(count) }, count) : '' }}
      </p>
    </div>
    <p v-if="hasFailed" role="alert" class="mt-3 text-sm text-error">{{ $t('consoleImports.export.failed') }}</p>
  </section>
</template>
