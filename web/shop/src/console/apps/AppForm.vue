<script setup lang="ts">
import { computed, reactive, ref, toValue, watch } from 'vue'
import { useShop } from '@/shop/useShop'
import TextField from '@/ui/TextField.vue'
import type { Progress } from '../parts/data/progress'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { splitErrors } from '../parts/forms/problems'
import { useFields } from '../parts/forms/useFields'
import CheckField from '../settings/CheckField.vue'
import { isEndpointUrl } from '../webhooks/webhooks'
import { hasTestMode, mayHide } from './useApps'
import type { App, AppSettings } from './useApps'

/** The dialog that edits `app`, or describes a new one. */
const props = defineProps<{ app?: App; action: Progress; save: (settings: AppSettings) => unknown }>()

const CAPABILITIES = ['CHECKOUT_RULES', 'SHIPPING_RATES', 'TAX', 'DISCOUNTS', 'PAYMENT', 'LABELS', 'PANELS'] as const

const { live } = useShop().shop.value
const form = reactive({
  name: props.app?.name ?? '',
  url: props.app?.url ?? '',
  capabilities: [...(props.app?.capabilities ?? [])],
  testMode: props.app?.testMode ?? !live,
  allowOnFailure: props.app?.allowOnFailure ?? false,
  hidesMethods: props.app?.hidesMethods ?? false,
})
const field = useFields(form, 'consoleApps')
// An app refuses every request until it has its secret, which would stop a live shop's checkout.
const startsEnabled = ref(!live)

const placed = computed(() => splitErrors(toValue(props.action.userErrors) ?? [], ['url']))
const isUrlInvalid = ref(false)
watch(
  () => form.url,
  () => (isUrlInvalid.value = false),
)
watch(placed, ({ atFields }) => (isUrlInvalid.value = atFields.length > 0))

const isFixed = (name: string) => name === 'PAYMENT' && props.app?.capabilities.includes(name)

function confirm() {
  const url = form.url.trim()
  isUrlInvalid.value = !isEndpointUrl(url)
  if (isUrlInvalid.value) return
  return props.save({ ...form, name: form.name.trim(), url, enabled: props.app?.enabled ?? startsEnabled.value })
}
</script>

<template>
  <FormDialog
    :title="$t(app ? 'consoleApps.edit.title' : 'consoleApps.create')"
    :text="$t('consoleApps.form.text')"
    :confirm="$t(app ? 'console.save' : 'consoleApps.create')"
    :disabled="!form.name.trim() || !form.url.trim() || form.capabilities.length === 0"
    :errors="placed.general"
    :action="action"
    :submit="confirm"
  >
    <TextField v-bind="field('name')" maxlength="60" autocomplete="off" />
    <UFormField :label="$t('consoleApps.url')" :error="isUrlInvalid ? $t('consoleWebhooks.form.wrongUrl') : undefined">
      <UInput v-model="form.url" size="lg" inputmode="url" maxlength="2000" autocomplete="off" class="w-full" />
    </UFormField>
    <fieldset>
      <legend class="text-sm font-medium text-default">{{ $t('consoleApps.capabilities') }}</legend>
      <label v-for="name in CAPABILITIES" :key="name" class="mt-2 flex items-start gap-2 text-sm">
        <input
          v-model="form.capabilities"
          type="checkbox"
          :value="name"
          :disabled="isFixed(name)"
          class="mt-0.5 size-4 shrink-0 accent-primary"
        />
        <span>
          <span class="block text-highlighted">{{ $t(`consoleApps.${name}.name`) }}</span>
          <span class="text-muted">
            {{ $t(isFixed(name) ? 'consoleApps.form.fixed' : `consoleApps.${name}.text`) }}
          </span>
        </span>
      </label>
    </fieldset>
    <div class="space-y-4 border-t border-default pt-4 empty:hidden">
      <CheckField
        v-if="form.capabilities.includes('SHIPPING_RATES')"
        v-bind="field('hidesMethods')"
        :label="$t('consoleApps.form.hidesMethods')"
      />
      <CheckField
        v-if="form.capabilities.includes('CHECKOUT_RULES') || mayHide(form)"
        v-bind="field('allowOnFailure')"
        :label="$t('consoleApps.form.allowOnFailure')"
        :help="mayHide(form) ? $t('consoleApps.form.hidingFailure') : undefined"
      />
      <CheckField
        v-if="hasTestMode(form)"
        v-bind="field('testMode')"
        :help="$t(`consoleApps.form.${form.capabilities.includes('PAYMENT') ? 'testModeHelp' : 'testLabelsHelp'}`)"
      />
      <CheckField
        v-if="!app"
        v-model="startsEnabled"
        name="enabled"
        :label="$t('consoleApps.form.enabled')"
        :help="$t('consoleApps.form.enabledHelp')"
      />
    </div>
  </FormDialog>
</template>
