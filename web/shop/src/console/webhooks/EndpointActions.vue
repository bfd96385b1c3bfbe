<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import MoreActions from '../parts/buttons/MoreActions.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import type { Progress } from '../parts/data/progress'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import EndpointSecret from './EndpointSecret.vue'

type Step = 'edit' | 'enable' | 'disable' | 'rotate' | 'delete'
type Action<Input, Payload = object> = Progress & { run: (input: { id: string } & Input) => Promise<Payload | null> }

/** The buttons that change a webhook or an app, with their dialogs. `list` is the page to open after deleting it. */
const props = defineProps<{
  endpoint: { id: string; enabled: boolean }
  texts: 'consoleWebhooks' | 'consoleApps'
  list: RouteLocationRaw
  update: Action<{ enabled: boolean }>
  rotation: Action<object, { secret: string | null }>
  deletion: Action<object>
}>()
defineSlots<{ edit(scope: { close: () => void }): unknown; effects?(scope: { step: Step }): unknown }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()

const steps = computed<Step[]>(() => ['edit', props.endpoint.enabled ? 'disable' : 'enable'])
const step = ref<Step | null>(null)
const rotated = ref<{ secret: string | null } | null>(null)
const close = () => (step.value = null)

async function confirm() {
  const { id } = props.endpoint
  if (step.value === 'rotate') return (rotated.value = await props.rotation.run({ id }))
  if (step.value !== 'delete') return props.update.run({ id, enabled: step.value === 'enable' })
  if (!(await props.deletion.run({ id }))) return
  toast.add({ title: t(`${props.texts}.delete.done`), icon: 'i-lucide-check' })
  await router.push(props.list)
}
</script>

<template>
  <SecondaryButton v-for="(name, index) in steps" :key="index" @click="step = name">
    {{ $t(`${texts}.${name}.action`) }}
  </SecondaryButton>
  <MoreActions
    :actions="[
      { label: $t(`${texts}.rotate.action`), onSelect: () => (step = 'rotate') },
      { label: $t(`${texts}.delete.action`), color: 'error', onSelect: () => (step = 'delete') },
    ]"
  />
  <slot v-if="step === 'edit'" name="edit" :close="close" />
  <FormDialog
    v-else-if="step"
    :title="$t(`${texts}.${step}.title`)"
    :text="$t(`${texts}.${step}.text`)"
    :confirm="$t(`${texts}.${step}.action`)"
    :success="step === 'rotate' ? undefined : $t(`${texts}.saved`)"
    :destructive="step === 'delete'"
    :action="step === 'rotate' ? rotation : step === 'delete' ? deletion : update"
    :submit="confirm"
    @close="close"
  >
    <slot name="effects" :step="step" />
  </FormDialog>
  <EndpointSecret v-if="rotated" :texts="texts" :secret="rotated.secret" @close="rotated = null" />
</template>
