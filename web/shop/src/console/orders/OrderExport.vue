<script setup lang="ts">
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import ExportButton from '../parts/files/ExportButton.vue'
import { useReading } from '../parts/data/useReading'
import { OrderExportQuery } from './bulk/documents'
import { ORDER_COLUMNS, orderRows } from './bulk/orderFile'
import type { ExportedOrder } from './bulk/orderFile'
import type { OrderFilter } from './orderFilter'

const props = defineProps<{ filter: OrderFilter }>()
const { region } = useFormat()
const { shop } = useShop()
const read = useReading()

const pageAt = async (after: string | null) => (await read(OrderExportQuery, { ...props.filter, after })).orders
const rowsOf = (order: ExportedOrder) => orderRows(order, region.value, shop.value.timeZone)
</script>

<template>
  <ExportButton file-name="order-items.csv" :columns="ORDER_COLUMNS" :page-at="pageAt" :rows-of="rowsOf" />
</template>
