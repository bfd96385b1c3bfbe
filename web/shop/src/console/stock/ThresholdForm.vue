<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import { readInteger } from '../parts/forms/numbers'
import { UpdateProductMutation } from '../products/documents'
import { useProductReload } from '../products/useProducts'

/** A variant's own low-stock threshold. */
const props = defineProps<{ id: string; threshold: number | null }>()
const { shop } = useShop()
const reload = useProductReload()
const { run, pending, userErrors, fault } = useAction(UpdateProductMutation)
const typed = ref('')
watchEffect(() => (typed.value = String(props.threshold ?? '')))
const lowStockThreshold = computed(() => readInteger(typed.value, 0, 1_000_000))

async function save() {
  // The product's form needs the new version.
  if (await run({ id: props.id, lowStockThreshold: lowStockThreshold.value })) await reload(props.id)
}
</script>

<template>
  <form class="space-y-2" @submit.prevent="save">
    <UFormField
      :label="$t('consoleStock.threshold.label')"
      :help="$t('consoleStock.threshold.help', { n: shop.lowStockThreshold })"
    >
      <div class="flex gap-2">
        <UInput v-model="typed" inputmode="numeric" pattern="[0-9]{1,6}|1000000" class="w-28" />
        <UButton v-if="lowStockThreshold !== threshold" type="submit" color="neutral" :loading="pending">
          {{ $t('consoleStock.threshold.save') }}
        </UButton>
      </div>
    </UFormField>
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </form>
</template>
