<script setup lang="ts">
import { computed, reactive, ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import GroupDialog from '../customerGroups/GroupDialog.vue'
import { useCustomerGroups } from '../customerGroups/useCustomerGroups'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useFields } from '../parts/forms/useFields'
import FormSection from '../products/FormSection.vue'
import CountriesField from '../settings/CountriesField.vue'
import type { PriceListForm, Purpose } from './priceListForm'

/** The fields for when, where and for whom a list applies. Unused ones are behind a button. */
const props = defineProps<{ purpose?: Purpose }>()
const form = defineModel<PriceListForm>('form', { required: true })
const field = useFields(form, 'consolePriceLists.fields', 'consolePriceLists.help')
const { t } = useI18n()
const { can } = useSession()
const { options, refresh } = useCustomerGroups()

const shows = reactive({
  dates: props.purpose === 'sale',
  countries: props.purpose === 'currency',
  customers: props.purpose === 'trade',
})
watchEffect(() => {
  shows.dates ||= Boolean(form.value.startsAt || form.value.endsAt)
  shows.countries ||= Boolean(form.value.countryCodes)
  shows.customers ||= Boolean(form.value.customerGroupId || form.value.minQuantity)
})

const groups = computed(() => [{ value: '', text: t('consolePriceLists.everyone') }, ...options.value])
const isAddingGroup = ref(false)

function choose(groupId: string) {
  form.value.customerGroupId = groupId
  void refresh()
}
</script>

<template>
  <FormSection :title="$t('consolePriceLists.conditions')">
    <div v-if="shows.dates" class="grid items-start gap-x-4 gap-y-2 sm:grid-cols-2">
      <TextField v-bind="field('startsAt')" type="datetime-local" optional />
      <TextField v-bind="field('endsAt')" type="datetime-local" optional />
      <p class="col-span-full text-sm text-muted">{{ $t('consolePriceLists.help.dates', { zone: form.timeZone }) }}</p>
    </div>
    <CountriesField v-if="shows.countries" v-model="form.countryCodes" name="countryCodes" />
    <div v-if="shows.customers" class="grid items-start gap-4 sm:grid-cols-2">
      <UFormField name="customerGroupId">
        <SelectField
          v-model="form.customerGroupId"
          :label="$t('consoleCustomerGroups.group')"
          :options="groups"
          large
        />
        <UButton v-if="can('CUSTOMERS_WRITE')" variant="link" class="px-0" @click="isAddingGroup = true">
          {{ $t('consoleCustomerGroups.new') }}
        </UButton>
      </UFormField>
      <TextField
        v-bind="field('minQuantity')"
        :label="$t('consoleDiscounts.fields.minQuantity')"
        optional
        inputmode="numeric"
        autocomplete="off"
      />
    </div>
    <div class="flex flex-wrap gap-2 empty:hidden">
      <template v-for="(isShown, name) in shows" :key="name">
        <SecondaryButton v-if="!isShown" size="sm" icon="i-lucide-plus" @click="shows[name] = true">
          {{ $t(`consolePriceLists.limit.${name}`) }}
        </SecondaryButton>
      </template>
    </div>
    <GroupDialog v-if="isAddingGroup" :group="null" @saved="choose" @close="isAddingGroup = false" />
  </FormSection>
</template>
