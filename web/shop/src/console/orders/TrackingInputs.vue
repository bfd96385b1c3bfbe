<script setup lang="ts">
import { isLink } from './tracking'
import type { TrackingForm } from './tracking'

/** The carrier, tracking number and tracking URL. */
defineProps<{ required?: boolean }>()
const form = defineModel<TrackingForm>({ required: true })
</script>

<template>
  <div class="grid gap-5 sm:grid-cols-2">
    <UFormField :label="$t('consoleOrders.tracking.carrier')" :required="required">
      <UInput v-model="form.carrier" maxlength="100" class="w-full" />
    </UFormField>
    <UFormField :label="$t('consoleOrders.tracking.number')" :required="required">
      <UInput v-model="form.number" maxlength="100" class="w-full" />
    </UFormField>
  </div>
  <UFormField
    :label="$t('consoleOrders.tracking.url')"
    :hint="$t('consoleOrders.optional')"
    :error="isLink(form.url) ? undefined : $t('consoleOrders.tracking.noLink')"
  >
    <UInput v-model="form.url" type="url" maxlength="500" class="w-full" />
  </UFormField>
</template>
