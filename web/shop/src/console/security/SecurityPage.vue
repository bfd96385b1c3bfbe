<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import RecoveryCodes from './RecoveryCodes.vue'
import TotpChangeDialog from './TotpChangeDialog.vue'
import TotpSetupDialog from './TotpSetupDialog.vue'
import { useTwoFactor } from './useTwoFactor'

const { user } = useSession()
const { status, error, refresh } = useTwoFactor()

const dialog = ref<'setup' | 'regenerate' | 'disable' | null>(null)
const newCodes = shallowRef<readonly string[]>([])

function finish(codes: readonly string[]) {
  newCodes.value = codes
  dialog.value = null
  void refresh()
}
</script>

<template>
  <PageHead
    :title="$t('consoleSecurity.title')"
    :text="$t('consoleSecurity.lead', { email: user?.email ?? '' })"
    class="wrap-anywhere"
  >
    <SecondaryButton :to="{ name: 'account' }">{{ $t('consoleSecurity.toAccount') }}</SecondaryButton>
  </PageHead>
  <div class="max-w-2xl space-y-8">
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!status" :count="3" />
    <section v-else class="space-y-4 border-t border-default pt-5">
      <SectionHead :title="$t('consoleSecurity.twoFactor')">
        <OutcomeTag
          v-if="status.enabled"
          :text="$t('consoleSecurity.on')"
          icon="i-lucide-shield-check"
          tone="good"
          class="text-sm"
        />
        <OutcomeTag v-else :text="$t('consoleSecurity.off')" icon="i-lucide-shield" tone="quiet" class="text-sm" />
      </SectionHead>
      <p class="text-sm text-muted">{{ $t('consoleSecurity.text') }}</p>
      <template v-if="status.enabled">
        <p class="text-sm text-toned">{{ $t('consoleSecurity.codesLeft', status.recoveryCodesLeft) }}</p>
        <div class="flex flex-wrap gap-2">
          <SecondaryButton @click="dialog = 'regenerate'">
            {{ $t('consoleSecurity.regenerate.action') }}
          </SecondaryButton>
          <SecondaryButton @click="dialog = 'disable'">
            {{ $t('consoleSecurity.disable.action') }}
          </SecondaryButton>
        </div>
      </template>
      <UButton v-else @click="dialog = 'setup'">{{ $t('consoleSecurity.setup.action') }}</UButton>
    </section>
    <div role="status"><RecoveryCodes v-if="newCodes.length > 0" :codes="newCodes" /></div>
  </div>
  <TotpSetupDialog v-if="dialog === 'setup'" @done="finish" @close="dialog = null" />
  <TotpChangeDialog v-else-if="dialog" :change="dialog" @changed="finish" @close="dialog = null" />
</template>
