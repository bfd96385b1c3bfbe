<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import SelectField from '@/ui/SelectField.vue'
import { SaveSettingsMutation } from '../settings/documents'
import { browserZone, zoneOptions } from '../settings/timeZones'

/** Proposes the browser's time zone to a shop that has not chosen one. */
const emit = defineEmits<{ saved: [] }>()
const { run, pending, userErrors, fault } = useAction(SaveSettingsMutation)
const timeZone = ref(browserZone())
const options = zoneOptions(timeZone.value)

async function save() {
  if (!(await run({ timeZone: timeZone.value }))) return
  emit('saved')
  await useShop().refresh()
}
</script>

<template>
  <form class="space-y-3" @submit.prevent="save">
    <div class="flex flex-wrap items-center gap-2">
      <SelectField
        v-model="timeZone"
        :label="$t('consoleSetup.steps.TIME_ZONE.title')"
        :options="options"
        label-hidden
      />
      <UButton type="submit" :loading="pending">{{ $t('consoleSetup.useTimeZone') }}</UButton>
    </div>
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </form>
</template>
