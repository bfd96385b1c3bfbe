<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Address } from './address'

/** An address as it is written on a parcel. */
const props = defineProps<{ address: Pick<Address, 'formatted' | 'countryCode'> }>()
const { locale } = useI18n()

const country = computed(() => {
  const code = props.address.countryCode
  // An imported order may have no country, or its name.
  return /^[a-z]{2}$/i.test(code) ? new Intl.DisplayNames(locale.value, { type: 'region' }).of(code) : code
})
</script>

<template>
  <address class="not-italic [overflow-wrap:anywhere]">
    <span v-for="(line, index) in address.formatted" :key="index" class="block">{{ line }}</span>
    <span class="block">{{ country }}</span>
  </address>
</template>
