<script setup lang="ts">
import AccountSection from '../AccountSection.vue'
import PanelRows from './PanelRows.vue'
import { useAccountPanel } from './useAccountPanel'

/** An app's section of the account page. Without a title, a shopper could not tell what is missing. */
const props = defineProps<{ appId: string }>()
const { panel, fetching, reload } = useAccountPanel(props.appId)
</script>

<template>
  <AccountSection
    v-if="panel?.title"
    :title="panel.title"
    :text="panel.unavailable ? $t('account.panelUnavailable') : (panel.text ?? '')"
    class="wrap-anywhere"
  >
    <UButton v-if="panel.unavailable" color="neutral" variant="outline" size="lg" :loading="fetching" @click="reload">
      {{ $t('ui.retry') }}
    </UButton>
    <PanelRows :rows="panel.rows" />
  </AccountSection>
</template>
