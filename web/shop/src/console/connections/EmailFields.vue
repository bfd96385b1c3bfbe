<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import ConnectionField from './ConnectionField.vue'
import { MAIL_PORTS } from './connectionForm'
import type { ConnectionForm } from './connectionForm'

const form = defineModel<ConnectionForm>('form', { required: true })
const { t } = useI18n()
const securities = computed(() =>
  Object.keys(MAIL_PORTS).map((value) => ({ value, text: t(`consoleConnections.securities.${value}`) })),
)
</script>

<template>
  <ConnectionField v-model="form.host" name="host" inputmode="url" :help="$t('consoleConnections.help.host')" />
  <div class="grid grid-cols-2 gap-4">
    <SelectField
      v-model="form.security"
      :label="$t('consoleConnections.fields.security')"
      :options="securities"
      large
    />
    <ConnectionField
      v-model="form.port"
      name="port"
      inputmode="numeric"
      :placeholder="String(MAIL_PORTS[form.security])"
    />
  </div>
  <p v-if="form.security === 'NONE'" class="text-sm text-warning">{{ $t('consoleConnections.help.unencrypted') }}</p>
  <div class="grid gap-4 sm:grid-cols-2">
    <ConnectionField v-model="form.username" name="username" />
    <ConnectionField v-model="form.smtpPassword" name="smtpPassword" secret />
  </div>
  <ConnectionField v-model="form.sender" name="sender" inputmode="email" :help="$t('consoleConnections.help.sender')" />
</template>
