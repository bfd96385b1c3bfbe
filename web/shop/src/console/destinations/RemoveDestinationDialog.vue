<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { destinationOf } from '@/checkout/destinations'
import type { Destination } from '@/checkout/destinations'
import { useAction } from '@/graphql/useAction'
import ActionDialog from '../parts/ActionDialog.vue'
import { keyOf } from './destinationForm'
import { RemoveDestinationMutation } from './documents'
import { useDestinationNames } from './useDestinationNames'

/** Confirms removing a zone, and says what then applies to its country. */
const props = defineProps<{ destinations: readonly Destination[]; destination: Destination }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { nameOf } = useDestinationNames()
const { run, pending, userErrors, fault } = useAction(RemoveDestinationMutation)

const countryCode = computed(() => props.destination.countryCode)
const currencyCode = computed(() => props.destination.shipping.currencyCode)
const names = computed(() => ({ country: nameOf(countryCode.value), currency: currencyCode.value }))

const text = computed(() => {
  const others = props.destinations.filter((other) => keyOf(other) !== keyOf(props.destination))
  if (others.length === 0) return t('consoleDestinations.remove.last')
  const isCovered = destinationOf(others, currencyCode.value, countryCode.value ?? '') !== undefined
  return t(`consoleDestinations.remove.${isCovered ? 'covered' : 'gone'}`, names.value)
})

async function confirm() {
  if (!(await run({ countryCode: countryCode.value, currencyCode: currencyCode.value }))) return
  toast.add({ title: t('consoleDestinations.remove.done'), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleDestinations.removeOf', names)"
    :text="`${text} ${$t('consoleDestinations.remove.methods')}`"
    :confirm="$t('consoleDestinations.remove.action')"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
