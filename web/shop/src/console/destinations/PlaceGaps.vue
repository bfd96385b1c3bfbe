<script setup lang="ts">
import { computed } from 'vue'
import { gapsOf, isLimited } from './places'
import type { Places } from './places'

/** Warns of the places in a zone to which none of its methods delivers. */
const props = defineProps<{
  methods: readonly (Places & { pickup: boolean })[]
  textOf: (places: string[]) => string
}>()
const deliveries = computed(() => props.methods.filter(({ pickup }) => !pickup))
const gaps = computed(() => gapsOf(deliveries.value))
const isPartial = computed(() => deliveries.value.length > 0 && deliveries.value.every(isLimited))
</script>

<template>
  <p v-if="isPartial || gaps.length > 0" role="status" class="my-3 border-l-2 border-warning py-1 pl-4 text-sm">
    {{ $t(`consoleDestinations.places.${isPartial ? 'partial' : 'gaps'}`, { places: textOf(gaps) }) }}
  </p>
</template>
