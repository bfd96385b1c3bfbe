<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave, onBeforeRouteUpdate, useRoute } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSendsEmail } from '@/account/useSendsEmail'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import TextAreaField from '../parts/forms/TextAreaField.vue'
import { useFields } from '../parts/forms/useFields'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import CheckField from './CheckField.vue'
import DomainNote from './DomainNote.vue'
import FilterFields from './FilterFields.vue'
import InvoiceFields from './InvoiceFields.vue'
import LanguageFields from './LanguageFields.vue'
import PaymentFields from './PaymentFields.vue'
import RegionFields from './RegionFields.vue'
import SellerFields from './SellerFields.vue'
import { problemsOf } from './settingsForm'
import type { Settings } from './settingsForm'
import SettingsSection from './SettingsSection.vue'
import { useSettingsEditor } from './useSettings'

const props = defineProps<{ settings: Settings; sections: string[] }>()
const emit = defineEmits<{ stale: [] }>()
const { t } = useI18n()
const sendsEmail = useSendsEmail(() => !props.sections.includes('reminders'))
const toast = useToast()
const route = useRoute()
const { form, changeCount, errors, pending, fault, save, discard } = useSettingsEditor(
  () => props.settings,
  () => emit('stale'),
)
const field = useFields(form, 'consoleSettings.fields', 'consoleSettings.help')

const TAG_IDS = ['googleAnalyticsId', 'googleAdsId', 'metaPixelId', 'plausibleDomain'] as const
const warnings = shallowRef<readonly string[]>([])
const state = computed(() =>
  Object.fromEntries(Object.entries(form.value).map(([name, value]) => [name, String(value)])),
)

/** A change can make another topic's field invalid, as a new currency does with amounts. All sections are then shown. */
const showsAll = shallowRef(false)
const shows = (section: string) => showsAll.value || props.sections.includes(section)
const reveal = (names: string[]) =>
  (showsAll.value ||= names.some((name) => document.getElementsByName(name).length === 0))
watch(errors, ({ atFields }) => reveal(atFields.map(({ field }) => field?.join('.') ?? '')))

function rules() {
  const problems = problemsOf(form.value)
  reveal(problems.map(({ name }) => name))
  return problems.map(({ name, problem }) => ({ name, message: t(`consoleSettings.problems.${problem}`) }))
}

async function submit() {
  if (changeCount.value === 0) return
  const result = await save()
  warnings.value = result ?? []
  if (!result) return
  emit('stale')
  toast.add({ title: t('consoleSettings.saved'), icon: 'i-lucide-check' })
}

// The section that a link names does not exist until the settings have loaded.
watch(
  () => route.hash,
  (hash) => requestAnimationFrame(() => document.getElementById(hash.slice(1))?.scrollIntoView()),
  { immediate: true },
)
const mayLeave = () => changeCount.value === 0 || window.confirm(t('consoleProducts.leave'))
onBeforeRouteLeave(mayLeave)
onBeforeRouteUpdate(mayLeave)
</script>

<template>
  <FieldForm
    :state="state"
    domain="consoleSettings"
    :errors="errors.atFields"
    :rules="rules"
    class="space-y-0! **:scroll-mb-24"
    @submit="submit"
  >
    <SettingsSection v-if="shows('general')" id="general">
      <TextField v-bind="field('name')" />
      <RegionFields v-model:form="form" />
    </SettingsSection>

    <SettingsSection v-if="shows('languages')" id="languages">
      <LanguageFields v-model="form.languages" />
    </SettingsSection>
    <SettingsSection v-if="shows('seller')" id="seller"><SellerFields v-model:form="form" /></SettingsSection>

    <SettingsSection v-if="shows('domain')" id="domain"><DomainNote /></SettingsSection>

    <SettingsSection v-if="shows('home')" id="home">
      <TextAreaField v-bind="field('home.text')" :rows="3" />
    </SettingsSection>

    <SettingsSection v-if="shows('filters')" id="filters"><FilterFields v-model:form="form" /></SettingsSection>
    <SettingsSection v-if="shows('tracking')" id="tracking">
      <TextField
        v-for="id in TAG_IDS"
        :key="id"
        v-model="form[`tracking.${id}`]"
        :name="`tracking.${id}`"
        :label="$t(`consoleSettings.fields.${id}`)"
        :help="$t(`consoleSettings.help.${id}`)"
        spellcheck="false"
      />
    </SettingsSection>

    <SettingsSection v-if="shows('password')" id="password">
      <CheckField v-bind="field('passwordPage.enabled', 'passwordPage')" />
      <TextField v-bind="field('passwordPage.password')" autocapitalize="off" spellcheck="false" />
      <TextAreaField v-bind="field('passwordPage.message')" :rows="3" />
    </SettingsSection>

    <SettingsSection v-if="shows('capture')" id="capture">
      <CheckField v-bind="field('chargeAtShipping')" />
    </SettingsSection>
    <SettingsSection v-if="shows('stripe')" id="stripe">
      <CheckField v-bind="field('stripeDashboardMethods')" />
    </SettingsSection>
    <SettingsSection v-if="shows('manual')" id="manual"><PaymentFields v-model:form="form" /></SettingsSection>
    <SettingsSection v-if="shows('limits')" id="limits">
      <TextField
        v-bind="field('minimumOrderValue')"
        :label="$t('consoleSettings.fields.minimumOrderValue', { currency: form.currency })"
        inputmode="decimal"
        class="max-w-32"
      />
      <MissingRateNotice v-if="form.minimumOrderValue" message="consoleSettings.payments.minimumWithoutRate" />
      <TextField v-bind="field('maxOpenOrders')" inputmode="numeric" class="max-w-32" />
    </SettingsSection>
    <SettingsSection v-if="shows('stock')" id="stock">
      <TextField v-bind="field('lowStockThreshold')" inputmode="numeric" class="max-w-32" />
      <TextField v-bind="field('backorderDays')" inputmode="numeric" class="max-w-32" />
    </SettingsSection>

    <SettingsSection v-if="shows('invoices')" id="invoices">
      <InvoiceFields v-model:form="form" :saved="settings.invoices" />
    </SettingsSection>

    <SettingsSection v-if="shows('business')" id="business">
      <CheckField v-bind="field('reverseCharge')" />
    </SettingsSection>
    <SettingsSection v-if="shows('returns')" id="returns">
      <TextField v-bind="field('returns.days', 'returnDays')" inputmode="numeric" class="max-w-32" />
      <TextAreaField v-bind="field('returns.instructions', 'returnInstructions')" :rows="4" />
    </SettingsSection>

    <SettingsSection v-if="shows('reviews')" id="reviews">
      <CheckField v-bind="field('reviews.enabled')" :label="$t('consoleReviews.settings.enabled')" />
      <UFormField name="reviews.invite" :help="$t('consoleReviews.settings.inviteHelp')">
        <SelectField
          v-model="form['reviews.invite']"
          :label="$t('consoleReviews.settings.invite')"
          :options="
            ['NOBODY', 'SUBSCRIBERS', 'ALL'].map((value) => ({ value, text: $t(`consoleReviews.settings.${value}`) }))
          "
          large
        />
      </UFormField>
      <TextField
        v-bind="field('reviews.invitationDays')"
        :label="$t('consoleReviews.settings.days')"
        :help="$t('consoleReviews.settings.daysHelp')"
        inputmode="numeric"
        class="max-w-32"
      />
    </SettingsSection>

    <SettingsSection v-if="shows('notifications')" id="notifications">
      <TextField v-bind="field('notificationEmails')" inputmode="email" />
    </SettingsSection>

    <SettingsSection v-if="shows('reminders')" id="reminders">
      <CheckField
        v-bind="field('reminders.abandonedCheckout')"
        :label="$t('consoleReminders.checkout')"
        :help="$t('consoleReminders.checkoutHelp')"
      />
      <TextField
        v-bind="field('reminders.delayMinutes')"
        :label="$t('consoleReminders.delay')"
        :help="$t('consoleReminders.delayHelp')"
        inputmode="numeric"
        class="max-w-32"
      />
      <CheckField
        v-bind="field('reminders.backInStock')"
        :label="$t('consoleReminders.stock')"
        :help="$t('consoleReminders.stockHelp')"
      />
      <p v-if="!sendsEmail" class="text-sm text-warning">{{ $t('consoleReminders.noEmail') }}</p>
    </SettingsSection>

    <SettingsSection v-if="shows('legal')" id="legal">
      <CheckField v-bind="field('withdrawalForm')" />
    </SettingsSection>

    <div
      class="space-y-3 border-t border-default bg-default py-3"
      :class="{ 'sticky bottom-0 z-10': changeCount > 0 || warnings.length > 0 }"
    >
      <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
      <p v-for="warning in warnings" :key="warning" role="alert" lang="en" class="text-sm text-warning">
        {{ warning }}
      </p>
      <SaveBar :change-count="changeCount" :pending="pending" @discard="discard" />
    </div>
  </FieldForm>
</template>
