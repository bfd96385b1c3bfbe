<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'

/** A connection's form around its fields. `validity` has an entry for each field that it shows. */
const props = defineProps<{
  state: Record<string, string>
  validity: Record<string, boolean>
  confirm: string
  disabled?: boolean
  pending: boolean
  errors: readonly UserError[]
  fault?: CombinedError
}>()
const emit = defineEmits<{ submit: []; cancel: [] }>()
const { t } = useI18n()

const rules = () =>
  Object.entries(props.validity)
    .filter(([, isValid]) => !isValid)
    .map(([name]) => ({
      name,
      message: t(name === 'password' ? 'consoleConnections.noPassword' : `consoleConnections.errors.${name}`),
    }))

// Read once, so that typing does not bring back the server's errors.
const names = Object.keys(props.validity)
const isAtField = ({ field }: UserError) => names.includes(field?.at(-1) ?? '')
const atFields = computed(() =>
  props.errors.filter(isAtField).map((error) => ({ ...error, field: error.field?.slice(-1) ?? null })),
)
const general = computed(() => props.errors.filter((error) => !isAtField(error)))
const reason = computed(() => general.value.find(({ code }) => code.endsWith('_CONNECTION_FAILED'))?.message)
</script>

<template>
  <FieldForm :state="state" domain="consoleConnections" :errors="atFields" :rules="rules" @submit="emit('submit')">
    <slot />
    <div v-if="general.length > 0 || fault">
      <ActionErrors domain="console" :errors="general" :fault="fault" />
      <p v-if="reason" lang="en" class="border-l-2 border-error pb-1 pl-4 text-sm wrap-anywhere text-toned">
        {{ reason }}
      </p>
    </div>
    <div class="flex justify-end gap-2">
      <UButton color="neutral" variant="ghost" :disabled="pending" @click="emit('cancel')">
        {{ $t('console.cancel') }}
      </UButton>
      <UButton type="submit" :loading="pending" :disabled="disabled">{{ confirm }}</UButton>
    </div>
  </FieldForm>
</template>
