<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import type { MetadataItem } from '@/ui/metadata'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

type Lines = readonly {
  itemId: string
  name: string
  quantity: number
  amount?: Money
  unitPrice?: Money | null
  discount?: Money | null
}[]

/** The lines that an edit adds and removes, its change in shipping, and the difference. The order's `items` have their metadata. */
defineProps<{
  edit: { added: Lines; removed: Lines; shipping?: Money | null; difference: Money }
  items: readonly { id: string; metadata: readonly MetadataItem[] }[]
}>()

const SIDES = ['added', 'removed'] as const
const catalogLanguage = useCatalogLanguage()
const negated = (money: Money) => (isZero(money.amount) ? money : { ...money, amount: `-${money.amount}` })
</script>

<template>
  <ul class="space-y-1">
    <template v-for="side in SIDES" :key="side">
      <li v-for="(line, index) in edit[side]" :key="index" class="flex justify-between gap-4">
        <div class="min-w-0 wrap-anywhere">
          <p>
            {{ $t(`consoleEdits.${side}`) }}: {{ line.quantity }} ×
            <span :lang="catalogLanguage">{{ line.name }}</span>
          </p>
          <LineDetails :line="items.find(({ id }) => id === line.itemId)" />
          <p v-if="line.unitPrice" class="text-toned">
            {{ $t('consoleDrafts.unitPrice') }}
            <MoneyText :value="line.unitPrice" />
            <template v-if="line.discount">
              · {{ $t('consoleEdits.discount') }}
              <MoneyText :value="negated(line.discount)" />
            </template>
          </p>
        </div>
        <MoneyText v-if="line.amount" :value="side === 'added' ? line.amount : negated(line.amount)" class="figures" />
      </li>
    </template>
    <li v-if="edit.shipping" class="flex justify-between gap-4">
      {{ $t('consoleEdits.shipping') }}
      <MoneyText :value="edit.shipping" class="figures" />
    </li>
    <li class="flex justify-between gap-4">
      {{ $t('consoleEdits.difference') }}
      <MoneyText :value="edit.difference" class="figures" />
    </li>
  </ul>
</template>
