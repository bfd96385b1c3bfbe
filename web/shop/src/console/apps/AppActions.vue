<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteAppMutation, RotateAppSecretMutation, UpdateAppMutation } from './documents'
import AppForm from './AppForm.vue'
import AppSecret from './AppSecret.vue'
import type { App, AppSettings } from './useApps'

/** The buttons that change an app, with their dialogs. */
const props = defineProps<{ app: App }>()
const { t, te } = useI18n()
const router = useRouter()
const toast = useToast()

type Step = 'edit' | 'enable' | 'disable' | 'rotate' | 'delete'

const update = useAction(UpdateAppMutation)
const rotation = useAction(RotateAppSecretMutation)
const deletion = useAction(DeleteAppMutation)
const ACTIONS = { edit: update, enable: update, disable: update, rotate: rotation, delete: deletion }

const steps = computed<Step[]>(() => ['edit', props.app.enabled ? 'disable' : 'enable', 'rotate', 'delete'])
const step = ref<Step | null>(null)
const rotated = ref<{ secret: string | null } | null>(null)

const effects = computed(() =>
  props.app.capabilities.map((name) => `consoleApps.${step.value}.${name}`).filter((key) => te(key)),
)
const progress = computed(() => {
  const { pending, userErrors, fault } = ACTIONS[step.value ?? 'edit']
  return { pending: pending.value, errors: userErrors.value, fault: fault.value }
})

function open(next: Step) {
  ACTIONS[next].userErrors.value = []
  ACTIONS[next].fault.value = undefined
  step.value = next
}

async function save(changes: Partial<AppSettings>) {
  if (!(await update.run({ id: props.app.id, ...changes }))) return
  toast.add({ title: t('consoleApps.saved'), icon: 'i-lucide-check' })
  step.value = null
}

async function rotate() {
  rotated.value = await rotation.run({ id: props.app.id })
  if (rotated.value) step.value = null
}

async function remove() {
  if (!(await deletion.run({ id: props.app.id }))) return
  toast.add({ title: t('consoleApps.delete.done'), icon: 'i-lucide-check' })
  await router.push({ name: 'console-apps' })
}

function confirm() {
  if (step.value === 'rotate') return rotate()
  return step.value === 'delete' ? remove() : save({ enabled: step.value === 'enable' })
}
</script>

<template>
  <UButton v-for="(name, index) in steps" :key="index" color="neutral" variant="outline" @click="open(name)">
    {{ $t(`consoleApps.${name}.action`) }}
  </UButton>
  <AppForm v-if="step === 'edit'" :app="app" v-bind="progress" @save="save" @close="step = null" />
  <FormDialog
    v-else-if="step"
    open
    :title="$t(`consoleApps.${step}.title`)"
    :text="$t(`consoleApps.${step}.text`)"
    :confirm="$t(`consoleApps.${step}.action`)"
    :destructive="step === 'delete'"
    v-bind="progress"
    @update:open="step = null"
    @confirm="confirm"
  >
    <p v-for="key in effects" :key="key" class="border-l-2 border-warning py-1 pl-4 text-sm">{{ $t(key) }}</p>
  </FormDialog>
  <AppSecret v-if="rotated" :secret="rotated.secret" @close="rotated = null" />
</template>
