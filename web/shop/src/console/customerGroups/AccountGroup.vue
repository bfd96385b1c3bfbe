<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { SetCustomerGroupMutation } from './documents'
import { useAccountGroup, useCustomerGroups } from './useCustomerGroups'

/** Shows and changes a customer's group. Renders nothing in a shop without groups. */
const props = defineProps<{ accountId?: string }>()
const { can } = useSession()
const { options, nameOf } = useCustomerGroups()
const { groupId, error, refresh } = useAccountGroup(() => props.accountId)
const action = useAction(SetCustomerGroupMutation)

/** The choice in the open dialog. */
const chosen = ref<string>()
const save = () => props.accountId && action.run({ accountId: props.accountId, groupId: chosen.value || null })
</script>

<template>
  <section v-if="options.length > 0">
    <SectionHead :title="$t('consoleCustomerGroups.group')" />
    <p v-if="!accountId" class="text-sm text-muted">{{ $t('consoleCustomerGroups.needsAccount') }}</p>
    <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
    <template v-else-if="groupId !== undefined">
      <p class="text-sm wrap-anywhere">{{ nameOf(groupId) ?? $t('console.none') }}</p>
      <SecondaryButton v-if="can('CUSTOMERS_WRITE')" size="sm" class="mt-3" @click="chosen = groupId">
        {{ $t('consoleCustomerGroups.change') }}
      </SecondaryButton>
      <FormDialog
        v-if="chosen !== undefined"
        :title="$t('consoleCustomerGroups.change')"
        :text="$t('consoleCustomerGroups.changeText')"
        :confirm="$t('console.save')"
        :action="action"
        :submit="save"
        @done="refresh"
        @close="chosen = undefined"
      >
        <SelectField
          v-model="chosen"
          :label="$t('consoleCustomerGroups.group')"
          :options="[{ value: '', text: $t('console.none') }, ...options]"
          large
        />
      </FormDialog>
    </template>
  </section>
</template>
