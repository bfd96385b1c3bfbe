<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import { useErrorText, useFaultText } from '@/ui/useErrorText'

/** The server's errors about a draft, each with the line or address that it concerns. */
const props = defineProps<{ errors: readonly UserError[]; fault?: CombinedError; lines: readonly { name: string }[] }>()
const { t, te } = useI18n()
const faultText = useFaultText()
const checkoutText = useErrorText('checkout')

function textOf(error: UserError) {
  const [field, at] = error.field ?? []
  const name = error.code === 'VALIDATION_FAILED' ? error.field?.at(-1) : error.code
  const key = [`consoleDrafts.errors.${name}`, `console.errors.${name}`].find((candidate) => te(candidate))
  const address =
    field?.endsWith('Address') && t(field === 'billingAddress' ? 'checkout.address.billing' : 'checkout.address.title')
  const subject = address || (field === 'items' && props.lines[Number(at)]?.name)
  return [subject, key ? t(key) : checkoutText(error)].filter(Boolean).join(': ')
}
</script>

<template>
  <div
    v-if="fault || errors.length > 0"
    role="alert"
    class="space-y-1 border-l-2 border-error py-1 pl-4 text-sm text-error"
  >
    <p v-for="(error, at) in errors" :key="at" class="wrap-anywhere whitespace-pre-line">{{ textOf(error) }}</p>
    <p v-if="fault">{{ faultText(fault) }}</p>
  </div>
</template>
