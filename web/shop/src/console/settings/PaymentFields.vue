<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import TextField from '@/ui/TextField.vue'
import { KINDS_BY_STEP, stateOf } from '../connections/connectionState'
import ConnectionTag from '../connections/ConnectionTag.vue'
import DetailList from '../parts/layout/DetailList.vue'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import { useSetup } from '../setup/useSetup'
import CheckField from './CheckField.vue'
import CountriesField from './CountriesField.vue'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const { setup, error, refresh } = useSetup()
</script>

<template>
  <FaultNotice v-if="error && !setup" :fault="error" @retry="refresh" />
  <DetailList>
    <template v-for="kind in KINDS_BY_STEP.PAYMENTS" :key="kind">
      <dt>{{ $t(`consoleConnections.${kind}.name`) }}</dt>
      <dd class="h-5"><ConnectionTag v-if="setup" :state="stateOf(kind, setup)" /></dd>
    </template>
  </DetailList>
  <UButton :to="{ name: 'console-connections' }" color="neutral" variant="outline">
    {{ $t('consoleConnections.open') }}
  </UButton>
  <CheckField
    v-model="form.stripeDashboardMethods"
    name="stripeDashboardMethods"
    :label="$t('consoleSettings.fields.stripeDashboardMethods')"
    :help="$t('consoleSettings.help.stripeDashboardMethods')"
  />

  <h3 class="border-t border-default pt-5 text-sm font-semibold text-highlighted">
    {{ $t('consoleSettings.payments.manual') }}
  </h3>
  <CheckField
    v-model="form['bankTransfer.enabled']"
    name="bankTransfer.enabled"
    :label="$t('consoleSettings.fields.enabled')"
  />
  <UFormField
    name="bankTransfer.instructions"
    :label="$t('consoleSettings.fields.instructions')"
    :help="$t('consoleSettings.help.instructions')"
  >
    <UTextarea v-model="form['bankTransfer.instructions']" :rows="4" class="w-full" />
  </UFormField>
  <TextField
    v-model="form['bankTransfer.days']"
    name="bankTransfer.days"
    :label="$t('consoleSettings.fields.days')"
    :help="$t('consoleSettings.help.days')"
    inputmode="numeric"
    class="max-w-32"
  />
  <CheckField
    v-model="form['cashOnDelivery.enabled']"
    name="cashOnDelivery.enabled"
    :label="$t('consoleSettings.fields.cashOnDelivery')"
    :help="$t('consoleSettings.help.cashOnDelivery')"
  />
  <div
    v-if="form['cashOnDelivery.enabled'] || form['cashOnDelivery.maxTotal']"
    class="space-y-5 border-l-2 border-default pl-4"
  >
    <CountriesField v-model="form['cashOnDelivery.countryCodes']" name="cashOnDelivery.countryCodes" />
    <TextField
      v-model="form['cashOnDelivery.maxTotal']"
      name="cashOnDelivery.maxTotal"
      :label="$t('consoleSettings.fields.maxTotal', { currency: form.currency })"
      :help="$t('consoleSettings.help.maxTotal')"
      inputmode="decimal"
      class="max-w-32"
    />
    <MissingRateNotice v-if="form['cashOnDelivery.maxTotal']" />
  </div>
  <CheckField
    v-model="form.payAtPickup"
    name="payAtPickup"
    :label="$t('consoleSettings.fields.payAtPickup')"
    :help="$t('consoleSettings.help.payAtPickup')"
  />

  <h3 class="border-t border-default pt-5 text-sm font-semibold text-highlighted">
    {{ $t('consoleSettings.payments.limits') }}
  </h3>
  <TextField
    v-model="form.minimumOrderValue"
    name="minimumOrderValue"
    :label="$t('consoleSettings.fields.minimumOrderValue', { currency: form.currency })"
    :help="$t('consoleSettings.help.minimumOrderValue')"
    inputmode="decimal"
    class="max-w-32"
  />
  <MissingRateNotice v-if="form.minimumOrderValue" message="consoleSettings.payments.minimumWithoutRate" />
  <TextField
    v-model="form.maxOpenOrders"
    name="maxOpenOrders"
    :label="$t('consoleSettings.fields.maxOpenOrders')"
    :help="$t('consoleSettings.help.maxOpenOrders')"
    inputmode="numeric"
    class="max-w-32"
  />
</template>
