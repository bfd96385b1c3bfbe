<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteWebhookMutation, RotateWebhookSecretMutation, UpdateWebhookMutation } from './documents'
import WebhookForm from './WebhookForm.vue'
import type { Webhook } from './webhooks'
import WebhookSecret from './WebhookSecret.vue'

/** The buttons that change a webhook, with their dialogs. */
const props = defineProps<{ webhook: Webhook }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()

type Step = 'edit' | 'enable' | 'disable' | 'rotate' | 'delete'

const update = useAction(UpdateWebhookMutation)
const rotation = useAction(RotateWebhookSecretMutation)
const deletion = useAction(DeleteWebhookMutation)
const ACTIONS = { edit: update, enable: update, disable: update, rotate: rotation, delete: deletion }

const steps = computed<Step[]>(() => ['edit', props.webhook.enabled ? 'disable' : 'enable', 'rotate', 'delete'])
const step = ref<Step | null>(null)
const rotated = ref<{ secret: string | null } | null>(null)

const progress = computed(() => {
  const { pending, userErrors, fault } = ACTIONS[step.value ?? 'edit']
  return { pending: pending.value, errors: userErrors.value, fault: fault.value }
})

function open(next: Step) {
  ACTIONS[next].userErrors.value = []
  ACTIONS[next].fault.value = undefined
  step.value = next
}

async function save(changes: { url?: string; description?: string; events?: string[]; enabled?: boolean }) {
  if (!(await update.run({ id: props.webhook.id, ...changes }))) return
  toast.add({ title: t('consoleWebhooks.saved'), icon: 'i-lucide-check' })
  step.value = null
}

async function rotate() {
  rotated.value = await rotation.run({ id: props.webhook.id })
  if (rotated.value) step.value = null
}

async function remove() {
  if (!(await deletion.run({ id: props.webhook.id }))) return
  toast.add({ title: t('consoleWebhooks.delete.done'), icon: 'i-lucide-check' })
  await router.push({ name: 'console-webhooks' })
}

function confirm() {
  if (step.value === 'rotate') return rotate()
  return step.value === 'delete' ? remove() : save({ enabled: step.value === 'enable' })
}
</script>

<template>
  <UButton v-for="(name, index) in steps" :key="index" color="neutral" variant="outline" @click="open(name)">
    {{ $t(`consoleWebhooks.${name}.action`) }}
  </UButton>
  <WebhookForm v-if="step === 'edit'" :webhook="webhook" v-bind="progress" @save="save" @close="step = null" />
  <FormDialog
    v-else-if="step"
    open
    :title="$t(`consoleWebhooks.${step}.title`)"
    :text="$t(`consoleWebhooks.${step}.text`)"
    :confirm="$t(`consoleWebhooks.${step}.action`)"
    :destructive="step === 'delete'"
    v-bind="progress"
    @update:open="step = null"
    @confirm="confirm"
  />
  <WebhookSecret v-if="rotated" :secret="rotated.secret" @close="rotated = null" />
</template>
