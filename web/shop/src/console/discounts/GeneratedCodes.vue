<script setup lang="ts">
import { ref } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { writeCsv } from '../parts/files/csv'
import { save } from '../parts/files/download'
import FormSection from '../products/FormSection.vue'
import type { Discount } from './discountForm'
import GenerateCodesDialog from './GenerateCodesDialog.vue'
import { useCodeExport } from './useCodes'

/** A discount's single-use codes: their number, and buttons to generate and download them. */
const props = defineProps<{ discount: Discount }>()
const emit = defineEmits<{ generated: [] }>()
const { can } = useSession()
const { number, region } = useFormat()
const { readCodes, count, fault } = useCodeExport(props.discount.id)
const isGenerating = ref(false)

async function download() {
  const rows = (await readCodes())?.map(({ code, used }) => [code, String(used)])
  if (rows) save('discount-codes.csv', 'text/csv', writeCsv(['code', 'used'], rows, region.value))
}
</script>

<template>
  <FormSection :title="$t('consoleDiscounts.methods.generated')">
    <p class="text-sm text-toned">
      {{
        $t('consoleDiscounts.codes.count', { count: number(discount.generatedCodeCount) }, discount.generatedCodeCount)
      }}
    </p>
    <div class="flex flex-wrap items-center gap-2">
      <SecondaryButton v-if="can('DISCOUNTS_WRITE')" icon="i-lucide-plus" @click="isGenerating = true">
        {{ $t('consoleDiscounts.codes.generate') }}
      </SecondaryButton>
      <SecondaryButton
        v-if="discount.generatedCodeCount > 0"
        icon="i-lucide-download"
        :loading="count !== null"
        @click="download"
      >
        {{ $t('consoleDiscounts.codes.downloadAll') }}
      </SecondaryButton>
      <p role="status" class="text-sm text-muted">
        {{
          count === null
            ? ''
            : $t('consoleDiscounts.codes.read', { done: number(count), total: number(discount.generatedCodeCount) })
        }}
      </p>
    </div>
    <ActionErrors domain="console" :errors="[]" :fault="fault" />
    <GenerateCodesDialog
      v-if="isGenerating"
      :discount-id="discount.id"
      @generated="emit('generated')"
      @close="isGenerating = false"
    />
  </FormSection>
</template>
