<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PermissionList from '../parts/access/PermissionList.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import InviteDialog from './InviteDialog.vue'
import MemberRoleDialog from './MemberRoleDialog.vue'
import RemovalDialog from './RemovalDialog.vue'
import RoleEditorDialog from './RoleEditorDialog.vue'
import StaffRow from './StaffRow.vue'
import { useStaff, useStaffRights } from './useStaff'
import type { Member, Removal, Role } from './useStaff'

const { can } = useSession()
const { dateTime } = useFormat()
const { members, invitations, roles, error, fetching, refresh } = useStaff()
const { mayGrant, mayManage } = useStaffRights()
const grantable = computed(() => roles.value.filter(mayGrant))

const isInviting = ref(false)
const reassigning = shallowRef<Member | null>(null)
const editing = shallowRef<Role | 'new' | null>(null)
const removal = shallowRef<Removal | null>(null)

function close() {
  isInviting.value = false
  reassigning.value = null
  editing.value = null
  removal.value = null
  void refresh()
}

const LIST = 'divide-y divide-(--ui-border-muted) border-y border-default'
</script>

<template>
  <PageHead :title="$t('consoleStaff.title')" :text="$t('consoleStaff.lead')">
    <UButton v-if="grantable.length > 0" icon="i-lucide-user-round-plus" @click="isInviting = true">
      {{ $t('consoleStaff.invite.action') }}
    </UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="fetching" :count="8" />
  <div v-else class="max-w-4xl space-y-10">
    <section :aria-label="$t('consoleStaff.members')">
      <SectionHead :title="$t('consoleStaff.members')" :count="members.length" />
      <ul :class="LIST">
        <StaffRow v-for="member in members" :key="member.id" :name="member.email" :user-id="member.id">
          {{ member.username }} · {{ member.role?.name ?? $t('consoleStaff.admin') }} ·
          {{ $t(member.twoFactorEnabled ? 'consoleStaff.twoFactorOn' : 'consoleStaff.twoFactorOff') }}
          <template v-if="mayManage(member)" #actions>
            <SecondaryButton
              v-if="member.twoFactorEnabled"
              size="sm"
              @click="removal = { kind: 'resetTotp', id: member.id, name: member.email }"
            >
              {{ $t('consoleStaff.resetTotp.action') }}
            </SecondaryButton>
            <template v-if="!member.isAdmin">
              <SecondaryButton size="sm" @click="reassigning = member">
                {{ $t('consoleStaff.setRole.action') }}
              </SecondaryButton>
              <SecondaryButton size="sm" @click="removal = { kind: 'remove', id: member.id, name: member.email }">
                {{ $t('consoleStaff.remove.action') }}
              </SecondaryButton>
            </template>
          </template>
        </StaffRow>
      </ul>
    </section>

    <section v-if="invitations.length > 0" :aria-label="$t('consoleStaff.invitations')">
      <SectionHead :title="$t('consoleStaff.invitations')" :count="invitations.length" />
      <ul :class="LIST">
        <StaffRow v-for="{ id, email, role, expiresAt } in invitations" :key="id" :name="email">
          {{ role.name }} · {{ $t('consoleStaff.validUntil', { at: dateTime(expiresAt) }) }}
          <template v-if="mayGrant(role)" #actions>
            <SecondaryButton size="sm" @click="removal = { kind: 'revoke', id, name: email }">
              {{ $t('consoleStaff.revoke.action') }}
            </SecondaryButton>
          </template>
        </StaffRow>
      </ul>
    </section>

    <section :aria-label="$t('consoleStaff.roles')">
      <SectionHead :title="$t('consoleStaff.roles')" :count="roles.length">
        <SecondaryButton v-if="can('SYSTEM_WRITE')" size="sm" icon="i-lucide-plus" @click="editing = 'new'">
          {{ $t('consoleStaff.editor.new') }}
        </SecondaryButton>
      </SectionHead>
      <ul v-if="roles.length > 0" :class="LIST">
        <StaffRow v-for="role in roles" :key="role.id" :name="role.name">
          <PermissionList :permissions="role.permissions" />
          · {{ $t('consoleStaff.memberCount', role.memberCount) }}
          <template v-if="mayGrant(role)" #actions>
            <SecondaryButton size="sm" @click="editing = role">{{ $t('consoleStaff.editor.edit') }}</SecondaryButton>
            <SecondaryButton
              v-if="role.memberCount === 0"
              size="sm"
              @click="removal = { kind: 'deleteRole', id: role.id, name: role.name }"
            >
              {{ $t('consoleStaff.deleteRole.action') }}
            </SecondaryButton>
          </template>
        </StaffRow>
      </ul>
      <p v-else class="border-t border-default py-4 text-sm text-muted">{{ $t('consoleStaff.noRoles') }}</p>
    </section>
  </div>

  <InviteDialog v-if="isInviting" :roles="grantable" @close="close" />
  <MemberRoleDialog v-if="reassigning" :member="reassigning" :roles="grantable" @close="close" />
  <RoleEditorDialog v-if="editing" :edited="editing === 'new' ? null : editing" @close="close" />
  <RemovalDialog v-if="removal" :removal="removal" @close="close" />
</template>
