<script setup lang="ts">
import { computed, ref } from 'vue'
import { useMutation } from '@urql/vue'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { SendImportedGiftCardsMutation, UnsentGiftCardsQuery } from './documents'

/** Offers to email the new codes of imported cards. Renders nothing once all are sent. */
const EVERY_MS = 30_000

const { can } = useSession()
const { data, refresh } = usePolledQuery({ query: UnsentGiftCardsQuery }, EVERY_MS)
const { executeMutation, fetching, error, data: result } = useMutation(SendImportedGiftCardsMutation)
const unsent = computed(() => data.value?.unsentGiftCards ?? { withEmail: 0, withoutEmail: 0 })
const isAsking = ref(false)

async function send() {
  const { data: sent } = await executeMutation({})
  return sent?.sendImportedGiftCards.userErrors.length === 0
}
</script>

<template>
  <div v-if="unsent.withEmail + unsent.withoutEmail" class="mb-5 space-y-2 border-l-2 border-warning pl-3 text-sm">
    <p v-if="unsent.withEmail">{{ $t('consoleGiftCards.unsent.withEmail', unsent.withEmail) }}</p>
    <p v-if="unsent.withoutEmail">{{ $t('consoleGiftCards.unsent.withoutEmail', unsent.withoutEmail) }}</p>
    <SecondaryButton v-if="unsent.withEmail && can('REFUNDS_WRITE')" @click="isAsking = true">
      {{ $t('consoleGiftCards.unsent.action') }}
    </SecondaryButton>
  </div>
  <FormDialog
    v-if="isAsking"
    :title="$t('consoleGiftCards.unsent.action')"
    :text="$t('consoleGiftCards.unsent.text')"
    :confirm="$t('consoleGiftCards.unsent.confirm', unsent.withEmail)"
    :errors="result?.sendImportedGiftCards.userErrors ?? []"
    :action="{ pending: fetching, fault: error }"
    :submit="send"
    @tried="refresh"
    @close="isAsking = false"
  />
</template>
