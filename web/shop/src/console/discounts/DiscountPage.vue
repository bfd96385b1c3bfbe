<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import DiscountEditor from './DiscountEditor.vue'
import { methodOf } from './discountForm'
import DiscountStatus from './DiscountStatus.vue'
import { UpdateDiscountMutation } from './documents'
import GeneratedCodes from './GeneratedCodes.vue'
import { useDiscount } from './useDiscounts'
import { useDiscountTexts } from './useDiscountTexts'

const props = defineProps<{ id: string }>()
const { can } = useSession()
const { t } = useI18n()
const { number } = useFormat()
const { titleOf, sumsOf } = useDiscountTexts()
const { discount, error, refresh } = useDiscount(() => props.id)
const update = useAction(UpdateDiscountMutation)

const title = computed(() => (discount.value ? titleOf(discount.value) : t('consoleDiscounts.discount')))
usePageTitle(() => title.value)

const figures = computed(() => {
  if (!discount.value) return {}
  const { usageCount, revenue, discounted } = discount.value
  return { used: number(usageCount), revenue: sumsOf(revenue), discounted: sumsOf(discounted) }
})

const offered = computed(() => (discount.value?.status === 'DISABLED' ? 'enable' : 'disable'))
const asked = ref<'enable' | 'disable' | null>(null)
</script>

<template>
  <PageHead :title="title" :up="{ to: { name: 'console-discounts' }, text: $t('consoleDiscounts.title') }">
    <template #beside><DiscountStatus v-if="discount" :status="discount.status" /></template>
    <SecondaryButton v-if="discount && can('DISCOUNTS_WRITE')" @click="asked = offered">
      {{ $t(`consoleDiscounts.${offered}.action`) }}
    </SecondaryButton>
  </PageHead>
  <div v-if="discount" :key="discount.id" class="space-y-6">
    <section :aria-label="$t('consoleDiscounts.performance')">
      <dl class="flex flex-wrap gap-x-12 gap-y-3">
        <div v-for="(value, name) in figures" :key="name">
          <dt class="text-sm text-muted">{{ $t(`consoleDiscounts.${name}`) }}</dt>
          <dd class="text-xl font-semibold text-highlighted">{{ value }}</dd>
        </div>
      </dl>
      <p class="mt-2 text-sm text-muted">{{ $t('consoleDiscounts.performanceHelp') }}</p>
    </section>
    <GeneratedCodes
      v-if="methodOf(discount) === 'generated' || discount.generatedCodeCount > 0"
      :discount="discount"
      @generated="refresh"
    />
    <ReadOnlyUnless permission="DISCOUNTS_WRITE">
      <DiscountEditor :discount="discount" />
    </ReadOnlyUnless>
  </div>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <p v-else-if="discount === null" class="border-t border-default py-10 text-muted">
    {{ $t('consoleDiscounts.missing') }}
  </p>
  <LoadingLines v-else :count="8" />
  <FormDialog
    v-if="asked"
    :title="$t(`consoleDiscounts.${asked}.title`)"
    :text="$t(`consoleDiscounts.${asked}.text`)"
    :confirm="$t(`consoleDiscounts.${asked}.action`)"
    :success="$t(`consoleDiscounts.${asked}.done`)"
    :action="update"
    :submit="() => update.run({ id, disabled: asked === 'disable' })"
    @close="asked = null"
  />
</template>
