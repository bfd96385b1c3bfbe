<script setup lang="ts">
import { useId } from 'vue'
import { useSession } from '@/account/useSession'
import type { Area, Permission } from '@/graphql/session'
import { AREAS, levelOf, levelsOf, permissionOf, withLevel } from './permissions'
import type { Level } from './permissions'

/** Chooses no, read or write access per area. Levels that the user does not have cannot be granted. */
const permissions = defineModel<Permission[]>({ required: true })
const { can } = useSession()
const id = useId()

function isOffered(area: Area, level: Level): boolean {
  if (level !== 'NONE') return can(permissionOf(area, level))
  return area !== 'ORDERS' || levelOf(permissions.value, 'REFUNDS') === 'NONE'
}
</script>

<template>
  <div class="divide-y divide-(--ui-border-muted)">
    <div v-for="area in AREAS" :key="area" role="radiogroup" :aria-labelledby="`${id}-${area}`" class="py-2.5">
      <p :id="`${id}-${area}`" class="text-sm font-medium text-highlighted">
        {{ $t(`console.permissions.areas.${area}`) }}
      </p>
      <p class="text-xs text-muted">{{ $t(`console.permissions.hints.${area}`) }}</p>
      <div class="mt-1 flex flex-wrap gap-x-5">
        <label
          v-for="level in levelsOf(area)"
          :key="level"
          class="flex items-center gap-2 py-1 text-sm has-disabled:text-muted"
        >
          <input
            type="radio"
            class="size-4 accent-primary"
            :name="`${id}-${area}`"
            :checked="levelOf(permissions, area) === level"
            :disabled="!isOffered(area, level)"
            @change="permissions = withLevel(permissions, area, level)"
          />
          {{ $t(`console.permissions.levels.${level}`) }}
        </label>
      </div>
    </div>
  </div>
</template>
