<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { combined } from '../parts/data/progress'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { SetLiveMutation } from './documents'
import OwnAdminNotice from './OwnAdminNotice.vue'
import type { Setup } from './useSetup'
import { useTestOrders } from './useTestOrders'

/** Confirms going live, after listing the warnings, or switching back. */
const props = defineProps<{ setup: Setup; mode: 'live' | 'test' }>()
const { t, te } = useI18n()
const switching = useAction(SetLiveMutation)
const { can } = useSession()
const testOrders = useTestOrders()
const action = combined(switching, testOrders)

const offersCancelling = computed(
  () =>
    props.mode === 'live' &&
    can('ORDERS_READ') &&
    can('REFUNDS_WRITE') &&
    props.setup.warnings.some(({ code }) => code === 'TEST_ORDERS'),
)
const cancelsTestOrders = ref(true)

const isLockingOut = computed(() => props.mode === 'live' && props.setup.callerIsDemo)
const warnings = computed(() =>
  (props.mode === 'live' ? props.setup.warnings : [])
    // The notice and the checkbox below say these.
    .filter(({ code }) => code !== 'NO_OWN_ADMIN' && !(code === 'TEST_ORDERS' && offersCancelling.value))
    .map(({ code, message, items }) =>
      te(`consoleSetup.warnings.${code}`) ? t(`consoleSetup.warnings.${code}`, { items: items.join(', ') }) : message,
    ),
)

async function confirm() {
  if (offersCancelling.value && cancelsTestOrders.value && !(await testOrders.cancelAll())) return
  return switching.run({ live: props.mode === 'live' })
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleSetup.${mode}.title`)"
    :text="$t(`consoleSetup.${mode}.text`)"
    :confirm="$t(warnings.length > 0 ? 'consoleSetup.live.anyway' : `consoleSetup.${mode}.action`)"
    :disabled="isLockingOut"
    :action="action"
    :submit="confirm"
  >
    <ul v-if="warnings.length > 0" class="space-y-2 text-sm text-toned">
      <li v-for="warning in warnings" :key="warning" class="flex gap-2 wrap-anywhere">
        <UIcon name="i-lucide-triangle-alert" class="mt-0.5 size-4 shrink-0 text-warning" />
        {{ warning }}
      </li>
    </ul>
    <UCheckbox
      v-if="offersCancelling"
      v-model="cancelsTestOrders"
      :label="$t('consoleSetup.live.cancelTests')"
      :description="$t('consoleSetup.live.cancelTestsText')"
    />
    <OwnAdminNotice v-if="isLockingOut" :needs-own-admin="setup.needsOwnAdmin" />
  </FormDialog>
</template>
