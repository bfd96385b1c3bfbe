<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import IconButton from '../parts/lists/IconButton.vue'
import { useScan } from './useCount'
import type { Count } from './useCount'

/** Counts by barcode. A scanner types the code and presses Enter. */
const props = defineProps<{ count: Count; locationId: string }>()
const { t } = useI18n()
const scan = useScan(props.count)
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
  status.value = outcome === 'counted' ? message : ''
  if (outcome !== 'counted') problems.set(code, message)
}
</script>

<template>
  <form class="mb-4 rounded-md bg-muted p-3 text-sm" @submit.prevent="submit">
    <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
      <UInput
        v-model="text"
        icon="i-lucide-scan-barcode"
        class="w-full sm:w-80"
        maxlength="255"
        autocapitalize="off"
        :spellcheck="false"
        :aria-label="$t('consoleStock.scan.label')"
        :placeholder="$t('consoleStock.scan.label')"
      />
      <p role="status" :class="status ? 'font-medium text-highlighted' : 'text-toned'">
        {{ status || $t('consoleStock.scan.help') }}
      </p>
    </div>
    <div role="alert">
      <p v-for="[code, message] in problems" :key="code" class="flex items-center gap-2 wrap-anywhere text-error">
        {{ message }}
        <IconButton
          icon="i-lucide-x"
          :label="$t('console.list.remove', { name: code })"
          @click="problems.delete(code)"
        />
      </p>
    </div>
  </form>
</template>
