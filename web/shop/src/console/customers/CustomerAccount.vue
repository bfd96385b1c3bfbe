<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import MetadataSection from '../metadata/MetadataSection.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import DetailList from '../parts/layout/DetailList.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import EmailDialog from './EmailDialog.vue'
import RoleDialog from './RoleDialog.vue'
import type { Account } from './useCustomers'

/** The login of a customer or a staff member, and its metadata. */
const props = defineProps<{ account: Account; recordId?: string }>()
defineEmits<{ emailChanged: [] }>()
const { can, isAdmin } = useSession()
/** A guest who creates an account may keep a generated username. */
const hasUsername = computed(() => !props.account.username.startsWith('guest-'))
const isStaff = computed(() => props.account.permissions.length > 0)
/** Only an admin changes the account of an admin or a staff member. */
const canEdit = computed(() => isAdmin.value || (can('CUSTOMERS_WRITE') && !isStaff.value))
const dialog = ref<'email' | 'role' | null>(null)
</script>

<template>
  <section v-if="!account.isGuest">
    <SectionHead :title="$t('consoleCustomers.account')" />
    <DetailList class="wrap-anywhere">
      <template v-if="hasUsername">
        <dt>{{ $t('consoleCustomers.username') }}</dt>
        <dd>{{ account.username }}</dd>
      </template>
      <dt>{{ $t('consoleCustomers.role') }}</dt>
      <dd>{{ $t(`consoleCustomers.roles.${account.role === 'USER' && isStaff ? 'STAFF' : account.role}`) }}</dd>
      <dt>{{ $t('consoleCustomers.verified') }}</dt>
      <dd>{{ $t(account.emailVerified ? 'console.yes' : 'console.no') }}</dd>
    </DetailList>
    <div v-if="isAdmin" class="mt-3 flex flex-wrap gap-2">
      <SecondaryButton size="sm" @click="dialog = 'role'">
        {{ $t('consoleCustomers.change.action') }}
      </SecondaryButton>
      <SecondaryButton v-if="isStaff" size="sm" @click="dialog = 'email'">
        {{ $t('consoleCustomers.correct.action') }}
      </SecondaryButton>
    </div>
    <EmailDialog v-if="dialog === 'email'" :account="account" @done="$emit('emailChanged')" @close="dialog = null" />
    <RoleDialog v-if="dialog === 'role'" :account="account" @close="dialog = null" />
  </section>
  <MetadataSection v-if="recordId && !account.isGuest" :id="recordId" owner="record" :readonly="!canEdit" />
  <MetadataSection v-else :id="account.id" owner="customer" :readonly="!canEdit" />
</template>
