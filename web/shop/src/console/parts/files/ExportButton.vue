<script setup lang="ts" generic="Node">
import type { Connection } from '@/graphql/usePagedList'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../buttons/QuietButton.vue'
import { writeCsv } from './csv'
import { save } from './download'
import { pagesOf, useLongRead } from '../data/useLongRead'

/** Saves all pages of a connection as CSV. Use the list's filter as its `key`, so that changing it cancels the export. */
const props = defineProps<{
  fileName: string
  columns: readonly string[]
  pageAt: (after: string | null) => Promise<Connection<Node>>
  rowsOf: (node: Node) => string[][]
}>()
const { region, number } = useFormat()
const { collect, cancel, count, fault, pending } = useLongRead()

async function start() {
  const nodes = await collect(pagesOf(props.pageAt))
  if (nodes)
    save(
      props.fileName,
      'text/csv',
      writeCsv(
        props.columns,
        nodes.flatMap((node) => props.rowsOf(node)),
        region.value,
      ),
    )
}
</script>

<template>
  <div class="flex flex-wrap items-center">
    <ActionErrors domain="console" :errors="[]" :fault="fault" class="mr-2" />
    <p role="status" class="text-sm text-muted" :class="{ 'mr-2': pending }">
      {{ pending ? $t('console.export.progress', { n: number(count) }) : '' }}
    </p>
    <QuietButton :icon="pending ? 'i-lucide-x' : 'i-lucide-download'" @click="pending ? cancel() : start()">
      {{ $t(pending ? 'console.export.cancel' : 'console.export.action') }}
    </QuietButton>
  </div>
</template>
