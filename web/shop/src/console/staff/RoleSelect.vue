<script setup lang="ts">
import { computed } from 'vue'
import SelectField from '@/ui/SelectField.vue'
import PermissionList from '../parts/access/PermissionList.vue'
import type { Role } from './useStaff'

/** Chooses a role by id, and shows its permissions. */
const props = defineProps<{ roles: readonly Role[] }>()
const roleId = defineModel<string>({ required: true })
const options = computed(() => props.roles.map(({ id, name }) => ({ value: id, text: name })))
const chosen = computed(() => props.roles.find(({ id }) => id === roleId.value))
</script>

<template>
  <div>
    <SelectField v-model="roleId" :label="$t('consoleStaff.role')" :options="options" />
    <p role="status" class="mt-1.5 text-sm text-muted">
      <PermissionList v-if="chosen" :permissions="chosen.permissions" />
    </p>
  </div>
</template>
