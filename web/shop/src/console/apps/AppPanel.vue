<script setup lang="ts">
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import { RouterLink } from 'vue-router'
import PanelLink from '@/account/apps/PanelLink.vue'
import PanelRows from '@/account/apps/PanelRows.vue'
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePanel } from './usePanel'
import type { PanelAction, PanelTarget } from './usePanel'

/** An app's panel and buttons. Give it a new key when the target changes. */
const props = defineProps<{ name: string; target: PanelTarget }>()
const emit = defineEmits<{ ran: [] }>()
const { user } = useSession()
const { panel, error, fetching, reload, runAction, pending, userErrors, fault, payload } = usePanel(props.target)

// An app may have nothing for this page, so only a slow one gets a placeholder.
const isLate = ref(false)
const timer = setTimeout(() => (isLate.value = true), 1000)
onScopeDispose(() => clearTimeout(timer))

const isLoading = computed(() => panel.value === undefined && fetching.value)
const isUnavailable = computed(() => Boolean(error.value) || panel.value?.unavailable)
const result = computed(() => payload.value?.result)
const isShown = computed(() => panel.value || error.value || payload.value || (isLoading.value && isLate.value))
const chosen = shallowRef<PanelAction>()
const isConfirming = ref(false)

async function choose(action: PanelAction, event: MouseEvent) {
  // A quick app has replied before the second half of a double click, which would then get a new key.
  if (event.detail > 1) return
  ;[chosen.value, isConfirming.value] = [action, action.confirm !== null]
  ;[userErrors.value, fault.value] = [[], undefined]
  if (!isConfirming.value) await run(action)
}

async function run({ actionId }: PanelAction) {
  const outcome = await runAction(actionId)
  if (!outcome) return
  isConfirming.value = false
  // A browser may block this, so the panel also shows the link.
  if (outcome.url) window.open(outcome.url, '_blank', 'noopener,noreferrer')
  emit('ran')
}
</script>

<template>
  <section v-if="isShown" :aria-label="panel?.title ?? name" class="rounded-lg border border-default p-4 wrap-anywhere">
    <SectionHead :title="panel?.title ?? name">
      <span v-if="panel?.title && panel.title !== name" class="text-xs text-muted">{{ name }}</span>
    </SectionHead>
    <div class="space-y-3 text-sm">
      <p v-if="isLoading" class="text-muted">{{ $t('consoleApps.panel.loading') }}</p>
      <template v-else-if="isUnavailable">
        <p class="text-muted">{{ $t('consoleApps.panel.unavailable') }}</p>
        <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
          <SecondaryButton size="sm" :loading="fetching" @click="reload">
            {{ $t('ui.retry') }}
          </SecondaryButton>
          <RouterLink
            v-if="user?.role === 'ADMIN'"
            :to="{ name: 'console-app', params: { id: target.appId } }"
            class="text-primary underline"
          >
            {{ $t('consoleApps.calls.title') }}
          </RouterLink>
        </div>
      </template>
      <template v-else-if="panel">
        <p v-if="panel.text" class="text-toned">{{ panel.text }}</p>
        <PanelRows :rows="panel.rows" />
        <div v-if="panel.actions.length > 0" class="flex flex-wrap gap-2">
          <SecondaryButton
            v-for="action in panel.actions"
            :key="action.actionId"
            size="sm"
            :disabled="pending"
            :loading="pending && action.actionId === chosen?.actionId"
            @click="choose(action, $event)"
          >
            {{ action.label }}
          </SecondaryButton>
        </div>
      </template>
      <ActionErrors v-if="!isConfirming" :errors="userErrors" :fault="fault" domain="console" />
    </div>
    <div role="status" class="text-sm">
      <div v-if="result" class="mt-3 border-l-2 border-primary py-1 pl-4">
        <p v-if="result.message">{{ result.message }}</p>
        <PanelLink v-if="result.url" :url="result.url">{{ $t('consoleApps.panel.open') }}</PanelLink>
      </div>
    </div>
    <FormDialog
      v-if="isConfirming && chosen"
      :title="chosen.label"
      :text="chosen.confirm ?? ''"
      :confirm="chosen.label"
      :action="{ pending, userErrors, fault }"
      :submit="() => chosen && run(chosen)"
      @close="isConfirming = false"
    />
  </section>
</template>
