<script setup lang="ts">
import { useToast } from '@nuxt/ui/composables/useToast'
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useRetention } from './useRetention'

const { t } = useI18n()
const { number } = useFormat()
const toast = useToast()
const { retention, error, refresh, typed, days, isChanged, isShorter, action, save, discard } = useRetention()
const { pending, userErrors, fault } = action
const isAsking = ref(false)
useLeaveWarning(() => Boolean(retention.value) && isChanged.value)

const OVERRIDES = ['guestDays', 'addressDays'] as const
const rules = () => (days.value === null ? [{ name: 'retentionDays', message: t('consolePrivacy.range') }] : [])

async function submit() {
  if (isShorter.value) isAsking.value = true
  else if (await save()) toast.add({ title: t('consoleSettings.saved'), icon: 'i-lucide-check' })
}
</script>

<template>
  <PageHead :title="$t('consolePrivacy.title')" :text="$t('consolePrivacy.lead')" />
  <FaultNotice v-if="error" :fault="error" class="mb-6" @retry="refresh" />
  <FieldForm
    v-if="retention"
    :state="{ retentionDays: typed }"
    domain="console"
    :rules="rules"
    class="max-w-160"
    @submit="submit"
  >
    <p v-if="!retention.isConfirmed" class="border-l-2 border-warning pl-4 text-sm">
      {{ $t('consolePrivacy.unconfirmed') }}
    </p>
    <TextField
      v-model="typed"
      name="retentionDays"
      :label="$t('consolePrivacy.days')"
      :help="$t('consolePrivacy.daysHelp')"
      inputmode="numeric"
      class="max-w-32"
    />
    <template v-for="name in OVERRIDES" :key="name">
      <p v-if="retention[name] !== null" class="border-l-2 border-warning pl-4 text-sm wrap-anywhere">
        {{ $t(`consolePrivacy.overrides.${name}`, { days: number(retention[name] ?? 0) }) }}
      </p>
    </template>
    <ul class="list-disc space-y-1.5 pl-5 text-sm text-muted">
      <li v-for="rule in ['erased', 'imported', 'neverBought', 'kept', 'stays']" :key="rule">
        {{ $t(`consolePrivacy.rules.${rule}`) }}
      </li>
    </ul>
    <ActionErrors v-if="!isAsking" domain="console" :errors="userErrors" :fault="fault" />
    <SaveBar
      v-if="isChanged || retention.isConfirmed"
      :change-count="Number(isChanged)"
      :pending="pending"
      @discard="discard"
    />
    <UButton v-else type="submit" :loading="pending">{{ $t('consolePrivacy.confirm') }}</UButton>
  </FieldForm>
  <LoadingLines v-else-if="!error" :count="4" />
  <FormDialog
    v-if="isAsking && days"
    :title="$t('consolePrivacy.shorten.title', { days: number(days) })"
    :text="$t('consolePrivacy.shorten.text', { days: number(days) })"
    :confirm="$t('consolePrivacy.shorten.confirm')"
    :success="$t('consoleSettings.saved')"
    destructive
    :action="action"
    :submit="save"
    @close="isAsking = false"
  />
</template>
