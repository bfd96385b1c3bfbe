<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import ConnectionCard from '../connections/ConnectionCard.vue'
import { KINDS_BY_STEP } from '../connections/connectionState'
import { useConnections } from '../connections/useConnections'
import SourceChoice from '../move/SourceChoice.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useMayOpen } from '../parts/access/useMayOpen'
import LiveDialog from './LiveDialog.vue'
import OwnAdminNotice from './OwnAdminNotice.vue'
import RemoveDemoDialog from './RemoveDemoDialog.vue'
import TimeZoneForm from './TimeZoneForm.vue'
import { useSetup } from './useSetup'

const { can, isAdmin } = useSession()
const mayOpen = useMayOpen()
const { t } = useI18n()
const { number } = useFormat()
const toast = useToast()
const { refresh: refreshShop } = useShop()
const { setup, progress, error, refresh } = useSetup()
const { connections, error: connectionsError, refresh: refreshConnections } = useConnections(refresh)

/** The pages on which each step is done, by the key of their link's text. */
const LINKS: Record<string, Record<string, string>> = {
  SHOP_DETAILS: { settings: '/console/settings/general' },
  PRODUCTS: { import: '/console/products/import', product: '/console/products/new' },
  SHIPPING: { zones: '/console/destinations' },
  PAYMENTS: { transfer: '/console/settings/payments#manual' },
  LEGAL_PAGES: { pages: '/console/pages' },
  WITHDRAWAL_FORM: { settings: '/console/settings/returns#legal' },
}

function stateOf(done: boolean | null) {
  if (done === null) return { text: t('consoleSetup.state.unknown'), icon: 'i-lucide-unplug', tone: 'warning' } as const
  if (done) return { text: t('consoleSetup.state.done'), icon: 'i-lucide-check', tone: 'good' } as const
  return { text: t('consoleSetup.state.open'), icon: 'i-lucide-circle', tone: 'quiet' } as const
}

const dialog = ref<'live' | 'test' | 'demo' | null>(null)

function open(which: 'live' | 'test' | 'demo') {
  dialog.value = which
  // The warnings may have changed since the page was opened.
  void refresh()
}

function finish() {
  toast.add({ title: t(`consoleSetup.${dialog.value}.done`), icon: 'i-lucide-check' })
  dialog.value = null
  void refresh()
  void refreshShop()
}
</script>

<template>
  <PageHead :title="$t('consoleSetup.title')" :text="setup ? $t('consoleSetup.progress', progress) : undefined" />
  <FaultNotice v-if="error && !setup" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!setup" :count="8" />
  <div v-else class="max-w-3xl space-y-8">
    <FaultNotice v-if="connectionsError" :fault="connectionsError" @retry="refreshConnections" />
    <section v-if="setup.hasDemoData && isAdmin" class="space-y-3">
      <SectionHead :title="$t('consoleSetup.demo.title')" />
      <p class="text-sm text-muted">{{ $t('consoleSetup.demo.text') }}</p>
      <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
      <SecondaryButton @click="open('demo')">{{ $t('consoleSetup.demo.action') }}</SecondaryButton>
    </section>

    <SourceChoice v-if="can('CATALOGUE_WRITE')" />

    <ol class="divide-y divide-(--ui-border-muted) border-y border-default">
      <li v-for="{ kind, done } in setup.steps" :key="kind" class="space-y-3 py-5">
        <SectionHead :title="$t(`consoleSetup.steps.${kind}.title`)">
          <OutcomeTag v-bind="stateOf(done)" class="text-sm" />
        </SectionHead>
        <p class="text-sm text-muted">{{ $t(`consoleSetup.steps.${kind}.text`) }}</p>

        <p v-if="kind === 'PRODUCTS' && setup.remoteImages" class="text-sm text-toned">
          {{ $t('consoleSetup.remoteImages', { n: number(setup.remoteImages) }, setup.remoteImages) }}
        </p>
        <TimeZoneForm v-else-if="kind === 'TIME_ZONE' && !done && can('SETTINGS_WRITE')" @saved="refresh" />
        <template v-else-if="KINDS_BY_STEP[kind]">
          <ConnectionCard
            v-for="name in KINDS_BY_STEP[kind]"
            :key="name"
            :kind="name"
            :setup="setup"
            :connections="connections"
            @changed="refreshConnections"
          />
        </template>
        <UButton
          v-else-if="kind === 'GO_LIVE' && (done ? isAdmin : can('SETTINGS_WRITE'))"
          :color="done ? 'neutral' : 'primary'"
          :variant="done ? 'outline' : 'solid'"
          @click="open(done ? 'test' : 'live')"
        >
          {{ $t(`consoleSetup.${done ? 'test' : 'live'}.action`) }}
        </UButton>

        <div v-if="LINKS[kind]" class="flex flex-wrap gap-2">
          <template v-for="(to, name) in LINKS[kind]" :key="name">
            <SecondaryButton v-if="mayOpen(to)" :to="to">
              {{ $t(`consoleSetup.links.${name}`) }}
            </SecondaryButton>
          </template>
        </div>
      </li>
    </ol>

    <RemoveDemoDialog v-if="dialog === 'demo'" :setup="setup" @done="finish" @close="dialog = null" />
    <LiveDialog v-else-if="dialog" :setup="setup" :mode="dialog" @done="finish" @close="dialog = null" />
  </div>
</template>
