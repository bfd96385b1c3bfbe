<template>
  <span
    class="rounded-sm border border-warning px-1.5 text-xs font-medium text-highlighted"
    :title="$t('consoleOrders.test.text')"
  >
    {{ $t('consoleOrders.test.name') }}
  </span>
</template>
