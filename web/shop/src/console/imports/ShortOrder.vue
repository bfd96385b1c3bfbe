<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { useSession } from '@/account/useSession'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import { OrderNumberQuery } from './documents'

/** An order that lacks units after a count. */
const props = defineProps<{ id: string }>()
const { can } = useSession()
const { data } = useQuery({ query: OrderNumberQuery, variables: { id: props.id }, pause: !can('ORDERS_READ') })
</script>

<template>
  <ConsoleLink :to="{ name: 'console-order', params: { id } }" class="underline">
    {{ data?.order?.number ?? $t('consoleStock.anOrder') }}
  </ConsoleLink>
</template>
