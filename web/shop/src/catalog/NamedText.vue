<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from './useCatalogLanguage'

/** A translated sentence that contains a catalogue name, which is marked with the catalogue's language. */
const props = defineProps<{ message: string; name: string; values?: Record<string, unknown> }>()
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()

/** A placeholder for the name that no translation contains. */
const GAP = '\u0000'
const around = computed(() => t(props.message, { ...props.values, name: GAP }).split(GAP))
</script>

<!-- prettier-ignore -->
<template>{{ around[0] }}<span :lang="catalogLanguage">{{ name }}</span>{{ around[1] }}</template>
