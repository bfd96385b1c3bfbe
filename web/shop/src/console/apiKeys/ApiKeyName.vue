<script setup lang="ts">
import { shortId } from '@/ui/shortId'
import { useApiKeyName } from './useApiKeys'

/** An API key as the actor of a change. */
const props = defineProps<{ id: string }>()
const name = useApiKeyName(() => props.id)
</script>

<template>
  <span :title="id">
    {{ name ? $t('consoleApiKeys.actor', { name }) : $t('consoleApiKeys.unnamedActor', { id: shortId(id) }) }}
  </span>
</template>
