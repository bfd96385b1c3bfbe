<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import type { ImportRow } from '../imports/documents'
import { useShopFetch } from './useShopFetch'

/** Takes the old shop's address, and WooCommerce's API key. */
const props = defineProps<{ source: 'Shopify' | 'WooCommerce'; jobs: readonly ImportRow[] }>()
const emit = defineEmits<{ fetched: [id: string] }>()
const { t } = useI18n()
const { number } = useFormat()
const { connect, isBusy, progress, errors, fault } = useShopFetch(
  () => props.jobs,
  (id) => emit('fetched', id),
)
defineExpose({ isBusy })

const EXAMPLES = { url: 'shop.example.com', consumerKey: 'ck_…', consumerSecret: 'cs_…' }
/** Browsers would fill a password field with the admin's login, or offer to save the secret. */
const MASKED = 'not-placeholder-shown:[-webkit-text-security:disc]'
const form = reactive({ url: '', consumerKey: '', consumerSecret: '' })
const fields = computed<(keyof typeof form)[]>(() =>
  props.source === 'Shopify' ? ['url'] : ['url', 'consumerKey', 'consumerSecret'],
)
const rules = () =>
  fields.value.flatMap((name) => (form[name].trim() ? [] : { name, message: t('consoleMove.woo.required') }))

function submit() {
  const typed = form.url.trim()
  const url = typed.includes('://') ? typed : `https://${typed}`
  const key = { consumerKey: form.consumerKey.trim(), consumerSecret: form.consumerSecret.trim() }
  void connect(props.source === 'Shopify' ? { source: 'SHOPIFY', url } : { source: 'WOO_COMMERCE', url, ...key })
}
</script>

<template>
  <FieldForm :state="form" domain="consoleImports" :rules="rules" @submit="submit">
    <div class="grid items-start gap-3 sm:grid-cols-3">
      <TextField
        v-for="name in fields"
        :key="name"
        v-model="form[name]"
        :name="name"
        :label="$t(`consoleMove.woo.${name}`)"
        :placeholder="EXAMPLES[name]"
        :ui="{ base: name === 'consumerSecret' ? MASKED : '' }"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </div>
    <ActionErrors :errors="errors" :fault="fault" domain="consoleImports" />
    <template v-for="{ code, message } in errors" :key="code">
      <p
        v-if="$te(`consoleImports.errors.${code}`) || $te(`ui.errors.${code}`)"
        lang="en"
        class="text-sm wrap-anywhere text-muted first-letter:uppercase"
      >
        {{ message }}
      </p>
    </template>
    <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
      <UButton
        type="submit"
        :loading="isBusy"
        :color="jobs.length > 0 ? 'neutral' : 'primary'"
        :variant="jobs.length > 0 ? 'outline' : 'solid'"
      >
        {{ $t('consoleMove.woo.connect') }}
      </UButton>
      <p role="status" class="text-sm text-muted">
        <template v-if="isBusy && progress">
          {{ $t(`consoleImports.records.${progress.kind}.name`) }}:
          {{
            progress.total
              ? $t('consoleImports.progress', { done: number(progress.fetched), total: number(progress.total) })
              : ''
          }}
          {{
            progress.retryReason
              ? $t('consoleMove.woo.retrying', { reason: progress.retryReason })
              : $t('consoleMove.woo.keepOpen')
          }}
        </template>
      </p>
    </div>
  </FieldForm>
</template>
