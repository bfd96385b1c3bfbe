<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { pathOf, useBookDownload } from './useBookDownload'

/** The files of a period. */
defineProps<{ from: string; to: string }>()

const FILES = [
  { id: 'orders', name: 'orders', type: 'csv' },
  { id: 'refunds', name: 'refunds', type: 'csv' },
  { id: 'invoices', name: 'invoices', type: 'csv' },
  { id: 'pdfs', name: 'invoices', type: 'zip' },
] as const

const { can } = useSession()
const files = computed(() => FILES.filter(({ id }) => id !== 'pdfs' || can('ORDERS_READ')))
const { number } = useFormat()
const { start, pending, receivedBytes, failureText } = useBookDownload()
</script>

<template>
  <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
    <li v-for="file in files" :key="file.id" class="flex items-center justify-between gap-4 py-3">
      <div>
        <p class="font-medium text-highlighted">{{ $t(`consoleBooks.files.${file.id}.title`) }}</p>
        <p class="text-muted">{{ $t(`consoleBooks.files.${file.id}.text`) }}</p>
      </div>
      <SecondaryButton
        icon="i-lucide-download"
        class="shrink-0"
        :aria-label="
          $t('consoleBooks.downloads.action', {
            file: $t(`consoleBooks.files.${file.id}.title`),
            type: file.type.toUpperCase(),
          })
        "
        :loading="pending?.startsWith(pathOf(file)) ?? false"
        :disabled="pending !== null"
        @click="start(file, { from, to })"
      >
        {{ file.type.toUpperCase() }}
      </SecondaryButton>
    </li>
  </ul>
  <p role="status" class="mt-3 text-sm text-muted">
    {{ pending ? $t('consoleBooks.downloads.progress', { n: number(Math.round(receivedBytes / 1000)) }) : '' }}
  </p>
  <p v-if="failureText" role="alert" class="text-sm text-error">{{ failureText }}</p>
</template>
