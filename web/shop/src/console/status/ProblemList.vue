<script setup lang="ts">
import { computed, ref } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useMayOpen } from '../parts/access/useMayOpen'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import EncryptDialog from './EncryptDialog.vue'
import type { Problem } from './useStatus'

/** Problems, each with what to do and where. Technical details show only if it is `detailed`. */
const props = defineProps<{ problems: readonly Problem[]; detailed?: boolean }>()
const { isAdmin } = useSession()
const mayOpen = useMayOpen()

const setting = (topic: string) => ({ text: 'consoleStatus.links.review', to: `/console/settings/${topic}` })
const TAXES = { text: 'consoleDestinations.toTaxes', to: { name: 'console-taxes' } }
const DETAILS = { text: 'consoleStatus.links.details', to: { name: 'console-status' } }

/** The page on which a kind of problem is solved. The others are solved on the server. */
const LINKS: Record<string, { text: string; to: RouteLocationRaw }> = {
  no_payment_method: setting('payments'),
  payment_key_refused: setting('payments'),
  payment_polls_failing: setting('payments'),
  emails_failing: setting('email'),
  backups_off: setting('backups'),
  withdrawal_form_off: setting('returns#legal'),
  retention_unconfirmed: setting('privacy'),
  vat_threshold_near: TAXES,
  vat_threshold_passed: TAXES,
  invoice_rate_missing: { text: 'consoleStatus.links.review', to: { name: 'console-price-lists' } },
  vat_checks_refused: setting('general#seller'),
  apps_failing: { text: 'consoleApps.open', to: { name: 'console-apps' } },
  webhooks_failing: { text: 'consoleStatus.links.webhooks', to: { name: 'console-webhooks' } },
  orders_stuck: { text: 'consoleStatus.links.orders', to: { name: 'console-sagas' } },
  dead_letters: { text: 'consoleStatus.links.review', to: { name: 'console-dead' } },
  events_unsent: { text: 'consoleStatus.links.review', to: { name: 'console-outbox' } },
}

function linkOf({ kind }: Problem) {
  const link = LINKS[kind]
  if (link && mayOpen(link.to)) return link
  return props.detailed ? undefined : DETAILS
}

const rows = computed(() => props.problems.map((problem) => ({ problem, link: linkOf(problem) })))
const isEncrypting = ref(false)
</script>

<template>
  <ul class="divide-y divide-default rounded-md border border-default text-sm">
    <li v-for="{ problem, link } in rows" :key="problem.kind" class="flex gap-3 p-4">
      <UIcon
        :name="problem.urgent ? 'i-lucide-triangle-alert' : 'i-lucide-info'"
        class="size-5 shrink-0"
        :class="problem.urgent ? 'text-error' : 'text-muted'"
      />
      <div class="flex min-w-0 flex-1 flex-wrap items-start justify-between gap-x-6 gap-y-3">
        <div class="max-w-2xl min-w-0 grow basis-72">
          <h3 :id="`problem-${problem.kind}`" class="font-semibold text-highlighted">
            {{ problem.title }}
            <span v-if="!problem.urgent" class="ml-1 font-normal text-muted">{{ $t('consoleStatus.notUrgent') }}</span>
          </h3>
          <p class="mt-1 wrap-anywhere text-toned">{{ problem.advice }}</p>
        </div>
        <SecondaryButton v-if="problem.kind === 'secrets_unencrypted' && isAdmin" @click="isEncrypting = true">
          {{ $t('consoleStatus.encrypt.action') }}
        </SecondaryButton>
        <SecondaryButton v-else-if="link" :to="link.to" :aria-describedby="`problem-${problem.kind}`">
          {{ $t(link.text) }}
        </SecondaryButton>
        <pre
          v-if="detailed && problem.detail"
          lang="en"
          class="w-full rounded bg-muted p-3 text-xs wrap-anywhere whitespace-pre-wrap text-toned"
          >{{ problem.detail }}</pre>
      </div>
    </li>
  </ul>
  <EncryptDialog v-if="isEncrypting" @close="isEncrypting = false" />
</template>
