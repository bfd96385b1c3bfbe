<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../parts/buttons/QuietButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { writeCsv } from '../parts/files/csv'
import { save } from '../parts/files/download'
import { integerProblem, useProblemTexts } from '../parts/forms/problems'
import { MAX_CODES_PER_RUN, useCodeGeneration } from './useCodes'

const props = defineProps<{ discountId: string }>()
const emit = defineEmits<{ generated: []; close: [] }>()

const MAX_PREFIX_LENGTH = 20

const { number, region } = useFormat()
const translate = useProblemTexts('consoleDiscounts')
const { codes, generate, stop, isRunning, userErrors, fault } = useCodeGeneration(props.discountId)

const form = reactive({ count: '100', prefix: '' })
/** The number of codes that the last run was to reach. */
const total = ref(0)
const isDone = computed(() => total.value > 0 && codes.value.length >= total.value)

function rules() {
  const prefix = form.prefix.trim()
  const problems = [
    integerProblem('count', form.count.trim() || '0', 1, MAX_CODES_PER_RUN),
    (!/^[\w-]*$/.test(prefix) || prefix.length > MAX_PREFIX_LENGTH) && {
      name: 'prefix',
      problem: 'prefix',
      max: MAX_PREFIX_LENGTH,
    },
  ]
  return translate(problems.filter((problem) => problem !== false))
}

async function submit() {
  total.value = Number(form.count)
  await generate(total.value, form.prefix.trim())
  emit('generated')
}

const close = () => (isRunning.value ? stop() : emit('close'))
const download = () =>
  save(
    'new-discount-codes.csv',
    'text/csv',
    writeCsv(
      ['code'],
      codes.value.map((code) => [code]),
      region.value,
    ),
  )
</script>

<template>
  <FormDialog
    :title="$t('consoleDiscounts.codes.generate')"
    :text="$t('consoleDiscounts.codes.text')"
    :fields="{ state: form, domain: 'console', rules }"
    :action="{ userErrors, fault }"
    :submit="submit"
    @close="close"
  >
    <fieldset :disabled="isRunning || codes.length > 0" class="grid min-w-0 grid-cols-2 items-start gap-3">
      <TextField
        v-model="form.count"
        name="count"
        :label="$t('consoleDiscounts.codes.number')"
        inputmode="numeric"
        autocomplete="off"
      />
      <TextField
        v-model="form.prefix"
        name="prefix"
        :label="$t('consoleDiscounts.codes.prefix')"
        optional
        autocomplete="off"
        spellcheck="false"
      />
    </fieldset>
    <progress
      v-if="total > 0"
      :value="codes.length"
      :max="total"
      :aria-label="$t('consoleDiscounts.codes.generate')"
      class="block w-full accent-primary"
    />
    <p role="status" class="text-sm text-toned">
      {{ total > 0 ? $t('consoleDiscounts.codes.progress', { done: number(codes.length), total: number(total) }) : '' }}
    </p>
    <template #buttons>
      <QuietButton @click="close">
        {{ $t(codes.length > 0 && !isRunning ? 'console.close' : 'console.cancel') }}
      </QuietButton>
      <UButton v-if="codes.length > 0 && !isRunning" icon="i-lucide-download" @click="download">
        {{ $t('consoleDiscounts.codes.downloadNew') }}
      </UButton>
      <UButton v-if="!isDone" type="submit" :loading="isRunning">
        {{ $t(codes.length > 0 && !isRunning ? 'consoleDiscounts.codes.resume' : 'consoleDiscounts.codes.start') }}
      </UButton>
    </template>
  </FormDialog>
</template>
