<script setup lang="ts">
import RegionSelect from '@/checkout/address/RegionSelect.vue'
import type { MethodForm } from './methodForm'
import { useZonePlaces } from './useZonePlaces'
import type { Zone } from './zones'

/** The regions and postal codes that a shipping method is limited to, or excluded from. */
const props = defineProps<{
  zone: Zone
  list: 'regions' | 'excludedRegions'
  codes: 'postalCodes' | 'excludedPostalCodes'
}>()
const form = defineModel<MethodForm>({ required: true })
const { regions, textOf } = useZonePlaces(() => props.zone)
</script>

<template>
  <UFormField v-if="regions[0] || form[list][0]" :name="list" :label="$t(`consoleDestinations.places.${list}`)">
    <RegionSelect
      model-value=""
      :regions="regions.filter(({ code }) => !form[list].includes(code))"
      @update:model-value="form[list] = [...form[list], $event]"
    />
    <UButton
      v-for="code in form[list]"
      :key="code"
      :label="textOf([code])"
      :aria-label="$t('consoleDestinations.places.remove', { name: textOf([code]) })"
      trailing-icon="i-lucide-x"
      variant="outline"
      class="mt-2 mr-2"
      @click="form[list] = form[list].filter((other) => other !== code)"
    />
  </UFormField>
  <UFormField :name="codes" :label="$t(`consoleDestinations.places.${codes}`)">
    <UTextarea v-model="form[codes]" :rows="2" class="w-full" />
  </UFormField>
</template>
