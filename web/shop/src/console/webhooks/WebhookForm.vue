<script setup lang="ts">
import { computed, ref, toValue, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import TextField from '@/ui/TextField.vue'
import type { Progress } from '../parts/data/progress'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import { splitErrors } from '../parts/forms/problems'
import { useEventTypes } from './useWebhooks'
import { isEndpointUrl } from './webhooks'
import type { Webhook } from './webhooks'

/** The dialog that edits `webhook`, or describes a new one. */
const props = defineProps<{
  webhook?: Webhook
  action: Progress
  save: (fields: { url: string; description: string; events: string[] }) => unknown
}>()
const { te } = useI18n()
const { can } = useSession()
const { eventTypes, error, refresh } = useEventTypes()

const url = ref(props.webhook?.url ?? '')
const description = ref(props.webhook?.description ?? '')
const events = ref([...(props.webhook?.events ?? [])])

const placed = computed(() => splitErrors(toValue(props.action.userErrors) ?? [], ['url']))
const isUrlInvalid = ref(false)
watch(url, () => (isUrlInvalid.value = false))
watch(placed, ({ atFields }) => (isUrlInvalid.value = atFields.length > 0))

const textKeyOf = (event: string) => `consoleWebhooks.eventTypes.${event.replaceAll('.', '_')}`

function confirm() {
  isUrlInvalid.value = !isEndpointUrl(url.value.trim())
  if (isUrlInvalid.value) return
  return props.save({ url: url.value.trim(), description: description.value.trim(), events: events.value })
}
</script>

<template>
  <FormDialog
    :title="$t(webhook ? 'consoleWebhooks.edit.title' : 'consoleWebhooks.create')"
    :text="$t(webhook ? 'consoleWebhooks.edit.text' : 'consoleWebhooks.form.text')"
    :confirm="$t(webhook ? 'console.save' : 'consoleWebhooks.create')"
    :disabled="!url.trim() || events.length === 0"
    :errors="placed.general"
    :action="action"
    :submit="confirm"
  >
    <UFormField
      :label="$t('consoleWebhooks.url')"
      :error="isUrlInvalid ? $t('consoleWebhooks.form.wrongUrl') : undefined"
    >
      <UInput v-model="url" size="lg" inputmode="url" maxlength="2000" autocomplete="off" class="w-full" />
    </UFormField>
    <TextField
      v-model="description"
      name="description"
      :label="$t('consoleWebhooks.description')"
      optional
      maxlength="500"
      autocomplete="off"
    />
    <fieldset>
      <legend class="text-sm font-medium text-default">{{ $t('consoleWebhooks.events') }}</legend>
      <FaultNotice v-if="error" :fault="error" @retry="refresh" />
      <LoadingLines v-else-if="eventTypes.length === 0" :count="9" />
      <label v-for="type in eventTypes" :key="type.name" class="mt-2 flex items-start gap-2.5 text-sm">
        <input
          v-model="events"
          type="checkbox"
          :value="type.name"
          :disabled="!can(type.permission)"
          class="mt-0.5 size-4 shrink-0 accent-primary"
        />
        <span>
          <code class="block text-highlighted">{{ type.name }}</code>
          <span v-if="!can(type.permission)" class="text-muted">{{ $t('consoleWebhooks.form.notAllowed') }}</span>
          <span v-else-if="te(textKeyOf(type.name))" class="text-muted">{{ $t(textKeyOf(type.name)) }}</span>
          <span v-else lang="en" class="text-muted">{{ type.description }}</span>
        </span>
      </label>
    </fieldset>
  </FormDialog>
</template>
