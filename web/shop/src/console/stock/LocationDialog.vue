<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { emptyAddress, toForm, toInput } from '@/checkout/address/address'
import AddressInputs from '@/checkout/address/AddressInputs.vue'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { reachOf } from '@/checkout/shipping/destinations'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { splitErrors } from '../parts/forms/problems'
import { CreateLocationMutation, UpdateLocationMutation } from './documents'
import { useLocations } from './useLocations'
import type { Location } from './useLocations'

/** Edits a location, or adds one. */
const props = defineProps<{ location?: Location }>()
const { t } = useI18n()
const { refresh } = useLocations()
const [create, update] = [useAction(CreateLocationMutation), useAction(UpdateLocationMutation)]
const action = props.location ? update : create
const [name, sellsOnline] = [ref(props.location?.name ?? ''), ref(props.location?.sellsOnline ?? true)]
const hasAddress = ref(Boolean(props.location?.address))
const form = useAddressForm('shipping', props.location?.address ? toForm(props.location.address) : emptyAddress())
const everywhere = reachOf([], '')
const errors = computed(() => {
  const named = action.userErrors.value.map((error) =>
    error.code === 'INSUFFICIENT_STOCK' ? { ...error, code: '', message: t('consoleStock.locations.needed') } : error,
  )
  return splitErrors(named, Object.keys(form.values))
})

const rules = () => (hasAddress.value ? form.faults() : [])

async function save() {
  const address = hasAddress.value ? toInput(form.result()) : null
  const fields = { name: name.value.trim(), sellsOnline: sellsOnline.value, address }
  if (!(await (props.location ? update.run({ id: props.location.id, ...fields }) : create.run(fields)))) return
  await refresh()
  return true
}
</script>

<template>
  <FormDialog
    :title="$t(location ? 'consoleStock.locations.edit' : 'consoleStock.locations.add')"
    :text="$t('consoleStock.locations.text')"
    :confirm="$t('console.save')"
    width="lg"
    :disabled="!name.trim()"
    :fields="{ state: form.state, domain: 'checkout', errors: errors.atFields, rules }"
    :errors="errors.general"
    :action="action"
    :submit="save"
  >
    <TextField v-model="name" name="name" :label="$t('consoleStock.locations.name')" maxlength="100" />
    <UCheckbox
      v-model="sellsOnline"
      :disabled="location?.isDefault"
      :label="$t('consoleStock.locations.online')"
      :description="
        $t(location?.isDefault ? 'consoleStock.locations.defaultHelp' : 'consoleStock.locations.onlineHelp')
      "
    />
    <UCheckbox
      v-model="hasAddress"
      :label="$t('consoleStock.locations.address')"
      :description="$t('consoleStock.locations.addressHelp')"
    />
    <AddressInputs v-if="hasAddress" :address="form" :reach="everywhere" />
  </FormDialog>
</template>
