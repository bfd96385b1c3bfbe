<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import IconButton from '../parts/lists/IconButton.vue'
import type { Edits } from './grid/useEdits'
import { useScan } from './grid/useScan'

/** Counts by barcode. A scanner types the code and presses Enter. `place` names the location, if there are several. */
const props = defineProps<{ edits: Edits; locationId: string; place: string }>()
const { t } = useI18n()
const scan = useScan(props.edits)
const text = ref('')
const status = ref('')
/** By code. They stay, because staff who scan do not watch the screen. */
const problems = reactive(new Map<string, string>())

async function submit() {
  const code = text.value.trim()
  text.value = ''
  if (!code) return
  const { outcome, ...values } = await scan(code, props.locationId)
  const message = t(`consoleStock.scan.${outcome}`, { code, ...values })
  status.value = outcome === 'counted' ? [message, props.place].filter(Boolean).join(' · ') : ''
  if (outcome !== 'counted') problems.set(code, message)
}
</script>

<template>
  <form class="min-w-0 flex-1 sm:max-w-64" @submit.prevent="submit">
    <UInput
      v-model="text"
      icon="i-lucide-scan-barcode"
      class="w-full"
      maxlength="255"
      autocapitalize="off"
      :spellcheck="false"
      :aria-label="$t('consoleStock.scan.label')"
      :placeholder="$t('consoleStock.scan.label')"
      :title="$t('consoleStock.scan.help')"
    />
  </form>
  <p role="status" class="basis-full text-sm font-medium text-highlighted empty:sr-only">{{ status }}</p>
  <div role="alert" class="basis-full text-sm empty:sr-only">
    <p v-for="[code, message] in problems" :key="code" class="flex items-center gap-2 wrap-anywhere text-error">
      {{ message }}
      <IconButton icon="i-lucide-x" :label="$t('console.list.remove', { name: code })" @click="problems.delete(code)" />
    </p>
  </div>
</template>
