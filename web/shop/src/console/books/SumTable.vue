<script setup lang="ts" generic="Name extends string">
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

/** A calculation, line by line. `texts` is the key of the lines' labels, and the slot is the caption. */
defineProps<{ lines: readonly { name: Name; sign: string }[]; amounts: Record<NoInfer<Name>, Money>; texts: string }>()
</script>

<template>
  <table class="w-full">
    <caption class="pb-2 text-left text-muted"><slot /></caption>
    <tbody class="divide-y divide-(--ui-border-muted) border-y border-default">
      <tr v-for="{ name, sign } in lines" :key="name" :class="{ 'font-semibold text-highlighted': sign === '=' }">
        <th scope="row" class="py-2 text-left" :class="sign === '=' ? 'font-semibold' : 'font-normal'">
          <span class="inline-block w-4 text-muted">{{ sign }}</span>
          {{ $t(`${texts}.${name}`) }}
        </th>
        <td class="figures py-2 text-right"><MoneyText :value="amounts[name]" /></td>
      </tr>
    </tbody>
  </table>
</template>
