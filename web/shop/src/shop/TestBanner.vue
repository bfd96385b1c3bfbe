<template>
  <p class="bg-elevated px-4 py-1 text-center text-xs font-medium text-warning print:hidden">
    {{ $t('app.testMode.text') }}
  </p>
</template>
