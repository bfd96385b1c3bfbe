<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import type { UserError } from '@/graphql/errors'
import { useErrorText, useFaultText } from './useErrorText'

/** Why an action failed, beside its button. Field errors are shown at their fields instead. */
const props = defineProps<{ errors: readonly UserError[]; fault?: CombinedError | undefined; domain: string }>()
const textOf = useErrorText(props.domain)
const faultText = useFaultText()
</script>

<template>
  <div
    v-if="fault || errors.length > 0"
    role="alert"
    class="space-y-1 border-l-2 border-error py-1 pl-4 text-sm text-error"
  >
    <p v-for="error in errors" :key="`${error.code} ${error.field}`" class="wrap-anywhere whitespace-pre-line">
      {{ textOf(error) }}
    </p>
    <p v-if="fault">{{ faultText(fault) }}</p>
  </div>
</template>
