<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import type { RouteLocationRaw } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import ActList from '../parts/audit/ActList.vue'
import DetailList from '../parts/layout/DetailList.vue'
import JsonView from '../parts/values/JsonView.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import type { Act } from '../parts/audit/useActTexts'

/**
 * The page of an undelivered message: its error, its body, its details (the default slot, under the heading `about`)
 * and its audit entries. `gone` is the text for a message that no longer exists.
 */
defineProps<{
  title: string
  up: { to: RouteLocationRaw; text: string }
  message: { body: string | null } | null
  reason?: string | null
  about: string
  gone: string
  acts: readonly Act[]
  error?: CombinedError
  fetching: boolean
}>()
defineEmits<{ retry: [] }>()
</script>

<template>
  <PageHead :title="title" :up="up">
    <template #beside><slot name="beside" /></template>
    <template v-if="$slots.actions" #default><slot name="actions" /></template>
  </PageHead>

  <FaultNotice v-if="error && !message" :fault="error" @retry="$emit('retry')" />
  <USkeleton v-else-if="fetching && !message && acts.length === 0" class="h-64 w-full" />
  <div v-else class="grid gap-x-12 gap-y-8 lg:grid-cols-[minmax(0,1fr)_22rem]">
    <p v-if="!message" class="max-w-prose border-t border-default py-10 text-muted">{{ gone }}</p>
    <div v-else class="min-w-0 space-y-8">
      <p v-if="reason" lang="en" class="border-l-2 border-error py-1 pl-4 text-error [overflow-wrap:anywhere]">
        {{ reason }}
      </p>
      <section>
        <SectionHead :title="$t('consoleMessages.deadLetter.body')" />
        <JsonView :text="message.body ?? ''" :label="$t('consoleMessages.deadLetter.body')" />
      </section>
    </div>
    <div class="space-y-8">
      <section v-if="message">
        <SectionHead :title="about" />
        <DetailList><slot /></DetailList>
      </section>
      <section v-if="acts.length > 0">
        <SectionHead :title="$t('consoleMessages.audit.title')" />
        <ActList :acts="acts" />
      </section>
    </div>
  </div>
</template>
