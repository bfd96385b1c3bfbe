<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { destinationOf } from '@/checkout/shipping/destinations'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RemoveDestinationMutation, RemoveDestinationsMutation } from './documents'
import { useDestinationNames } from './useDestinationNames'
import { outside } from './zones'
import type { Zone } from './zones'

/** Confirms removing a zone, and says what then applies to its countries. */
const props = defineProps<{ zones: readonly Zone[]; zone: Zone }>()
const { t } = useI18n()
const { labelOf } = useDestinationNames()
const single = useAction(RemoveDestinationMutation)
const several = useAction(RemoveDestinationsMutation)

const names = computed(() => labelOf(props.zone))
const text = computed(() => {
  const others = outside(props.zones, props.zone)
  if (others.length === 0) return t('consoleDestinations.remove.last')
  const isCovered = destinationOf(others, names.value.currency, props.zone.countryCode ?? '') !== undefined
  return t(`consoleDestinations.remove.${isCovered ? 'covered' : 'gone'}`, names.value)
})

function confirm() {
  const { zoneId, countryCode, shipping } = props.zone
  return zoneId ? several.run({ zoneId }) : single.run({ countryCode, currencyCode: shipping.currencyCode })
}
</script>

<template>
  <FormDialog
    :title="$t('consoleDestinations.removeOf', names)"
    :text="`${text} ${$t('consoleDestinations.remove.methods')}`"
    :confirm="$t('consoleDestinations.remove.action')"
    :success="$t('consoleDestinations.remove.done')"
    destructive
    :action="zone.zoneId ? several : single"
    :submit="confirm"
  />
</template>
