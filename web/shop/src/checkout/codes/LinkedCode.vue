<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import { useCart } from '@/cart/useCart'
import PlainButton from '@/ui/PlainButton.vue'
import { contentOf } from '../prices/useQuote'
import { problemOf, useDiscountCodes } from './useDiscountCodes'

/** Keeps the code of a link with `?discount=`, and applies it as soon as the cart qualifies. */
const waiting = defineModel<string | null>({ required: true })
/** Refusals that a change of the cart can end. */
const PASSING = /MINIMUM|SALE_ITEMS|NO_ELIGIBLE|CURRENCY|NOTHING_TO_SAVE|^CART_/

const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const { cart } = useCart()
const { apply, applying, problemText } = useDiscountCodes(() => cart.value?.id ?? '')
const notice = ref('')
const content = computed(() => cart.value?.itemCount && cart.value.id + contentOf(cart.value))

function take() {
  const { discount, ...query } = route.query
  if (typeof discount !== 'string') return
  waiting.value = discount
  notice.value = t('checkout.codes.waiting')
  void router.replace({ query, hash: route.hash })
}

async function tryCode() {
  const code = waiting.value
  if (!code || !content.value) return
  const isApplied = await apply(code)
  const [error] = applying.userErrors.value
  if (!isApplied && !error) return
  notice.value = error
    ? problemText(problemOf(error, applying.payload.value?.refusal))
    : t('checkout.codes.added', { code })
  if (!error || !PASSING.test(error.code)) waiting.value = null
}

watch(() => route.query.discount, take, { immediate: true })
watch([waiting, content], tryCode, { immediate: true })
watch(
  () => route.path,
  () => (notice.value = ''),
)
</script>

<template>
  <p v-if="notice" role="status" class="flex items-center justify-center gap-3 bg-elevated px-5 py-1.5 text-sm">
    {{ notice }}
    <PlainButton variant="ghost" icon="i-lucide-x" :aria-label="$t('ui.close')" @click="notice = ''" />
  </p>
</template>
