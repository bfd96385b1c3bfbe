<script setup lang="ts">
import { computed, shallowRef, toValue, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import type { Progress } from '../parts/data/progress'
import FormDialog from '../parts/dialogs/FormDialog.vue'

/** The `FormDialog` of a connection. `validity` has an entry for each field that it shows. */
const props = defineProps<{
  title: string
  text: string
  state: Record<string, string>
  validity: Record<string, boolean>
  action: Progress
  step?: string
}>()
const { t } = useI18n()

const rules = () =>
  Object.entries(props.validity)
    .filter(([, isValid]) => !isValid)
    .map(([name]) => ({
      name,
      message: t(name === 'password' ? 'consoleConnections.noPassword' : `consoleConnections.errors.${name}`),
    }))

// Read once per step, so that typing does not bring back the server's errors.
const names = shallowRef(Object.keys(props.validity))
watch(
  () => props.step,
  () => (names.value = Object.keys(props.validity)),
)

const errors = computed(() => toValue(props.action.userErrors) ?? [])
const fault = computed(() => toValue(props.action.fault))
const isAtField = ({ field }: UserError) => names.value.includes(field?.at(-1) ?? '')
const atFields = computed(() =>
  errors.value.filter(isAtField).map((error) => ({ ...error, field: error.field?.slice(-1) ?? null })),
)
const general = computed(() => errors.value.filter((error) => !isAtField(error)))
const reason = computed(() => general.value.find(({ code }) => code.endsWith('_CONNECTION_FAILED'))?.message)
</script>

<template>
  <FormDialog
    :title
    :text
    :action
    :step
    width="xl"
    :fields="{ state, domain: 'consoleConnections', errors: atFields, rules }"
    :errors="general"
    uninterruptible
  >
    <slot />
    <template #errors>
      <div v-if="general.length > 0 || fault">
        <ActionErrors domain="console" :errors="general" :fault="fault" />
        <p v-if="reason" lang="en" class="border-l-2 border-error pb-1 pl-4 text-sm wrap-anywhere text-toned">
          {{ reason }}
        </p>
      </div>
    </template>
  </FormDialog>
</template>
