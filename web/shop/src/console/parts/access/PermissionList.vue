<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Permission } from '@/graphql/session'
import { AREAS, levelOf } from './permissions'

/** Permissions in words, such as "Catalogue (view), Orders (edit)". */
const props = defineProps<{ permissions: readonly Permission[] }>()
const { t } = useI18n()

const text = computed(() =>
  AREAS.flatMap((area) => {
    const level = levelOf(props.permissions, area)
    return level === 'NONE'
      ? []
      : t(`console.permissions.summary.${level}`, { area: t(`console.permissions.areas.${area}`) })
  }).join(', '),
)
</script>

<template>
  <span class="whitespace-normal">{{ text || $t('console.permissions.levels.NONE') }}</span>
</template>
