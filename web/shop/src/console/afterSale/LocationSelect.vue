<script setup lang="ts">
import { watchEffect } from 'vue'
import SelectField from '@/ui/SelectField.vue'
import { useLocations } from '../stock/useLocations'

/** Chooses a location. An empty or deleted one becomes the default. In a shop with one location, it is hidden and empty. */
defineProps<{ label: string }>()
const id = defineModel<string>({ required: true })
const { locations, hasSeveral, nameOf, options } = useLocations()

watchEffect(() => {
  const [first] = locations.value
  if (first && !hasSeveral.value) id.value = ''
  else if (first && !nameOf(id.value)) id.value = first.id
})
</script>

<template>
  <SelectField v-if="hasSeveral" v-model="id" :label="label" :options="options" />
</template>
