<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

type Lines = readonly { name: string; quantity: number; amount?: Money }[]

/** The lines that an edit adds and removes, and their difference. */
defineProps<{ edit: { added: Lines; removed: Lines; difference: Money } }>()

const SIDES = ['added', 'removed'] as const
const catalogLanguage = useCatalogLanguage()
const negated = (money: Money) => (isZero(money.amount) ? money : { ...money, amount: `-${money.amount}` })
</script>

<template>
  <ul class="space-y-1">
    <template v-for="side in SIDES" :key="side">
      <li v-for="(line, index) in edit[side]" :key="index" class="flex justify-between gap-4">
        <span class="wrap-anywhere">{{ $t(`consoleEdits.${side}`) }}: {{ line.quantity }} × <span :lang="catalogLanguage">{{ line.name }}</span></span>
        <MoneyText v-if="line.amount" :value="side === 'added' ? line.amount : negated(line.amount)" class="figures" />
      </li>
    </template>
    <li class="flex justify-between gap-4">{{ $t('consoleEdits.difference') }} <MoneyText :value="edit.difference" class="figures" /></li>
  </ul>
</template>
