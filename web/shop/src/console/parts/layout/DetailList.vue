<script setup lang="ts">
/** A description list. The slot holds `<dt>`/`<dd>` pairs. */
</script>

<template>
  <dl
    class="grid grid-cols-[minmax(6rem,auto)_1fr] gap-x-4 gap-y-1.5 text-sm [&_dd]:min-w-0 [&_dd]:text-default [&_dt]:text-muted"
  >
    <slot />
  </dl>
</template>
