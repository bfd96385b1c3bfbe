<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useRouter } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import AccountSection from './AccountSection.vue'
import AddressBook from './addresses/AddressBook.vue'
import { usePanelApps } from './apps/usePanelApps'
import KeepAccountForm from './KeepAccountForm.vue'
import PasswordForm from './PasswordForm.vue'
import ProfileForm from './ProfileForm.vue'
import { useExport } from './useExport'
import { useHasPassword } from './useHasPassword'
import { useLogin } from './useLogin'
import { useSession } from './useSession'

const AccountPanel = defineAsyncComponent(() => import('./apps/AccountPanel.vue'))
const DeleteAccountDialog = defineAsyncComponent(() => import('./DeleteAccountDialog.vue'))

const router = useRouter()
const { user } = useSession()
const hasPassword = useHasPassword()
const { logOut } = useLogin()
const { download, fault: exportFault } = useExport()
const panelApps = usePanelApps()
const isDeleting = ref(false)
const hasLogoutFailed = ref(false)

async function leave() {
  hasLogoutFailed.value = !(await logOut())
  if (!hasLogoutFailed.value) await router.push({ name: 'home' })
}
</script>

<template>
  <div class="page pt-10 md:pt-14">
    <div class="flex flex-wrap items-end justify-between gap-x-6 gap-y-4">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.title') }}</h1>
      <div class="-mx-2.5 flex gap-2">
        <UButton :to="{ name: 'orders' }" color="neutral" variant="ghost" icon="i-lucide-package">
          {{ $t('account.orders') }}
        </UButton>
        <UButton
          v-if="!user?.isGuest"
          color="neutral"
          variant="ghost"
          icon="i-lucide-log-out"
          loading-auto
          @click="leave"
        >
          {{ $t('account.logout') }}
        </UButton>
      </div>
    </div>
    <p v-if="hasLogoutFailed" role="alert" class="mt-4 text-error">{{ $t('account.logoutFailed') }}</p>

    <div v-if="user" :key="user.id" class="mt-10 border-b border-default">
      <AccountSection
        v-if="user.isGuest"
        :title="$t('account.guest.keepTitle')"
        :text="$t('account.guest.keepText', { email: user.email })"
      >
        <KeepAccountForm :user="user" />
        <UButton
          color="neutral"
          variant="outline"
          size="lg"
          icon="i-lucide-log-out"
          class="mt-4"
          loading-auto
          @click="leave"
        >
          {{ $t('account.guest.leave') }}
        </UButton>
      </AccountSection>
      <AccountSection :title="$t('account.profile')" :text="$t('account.profileText')">
        <ProfileForm :key="String(user.isGuest)" :user="user" :has-password="hasPassword" />
      </AccountSection>
      <AccountSection v-if="!user.isGuest" :title="$t('account.addresses.title')" :text="$t('account.addresses.text')">
        <AddressBook />
      </AccountSection>
      <AccountPanel v-for="app in user.isGuest ? [] : panelApps" :key="app.id" :app-id="app.id" />
      <AccountSection
        v-if="!user.isGuest"
        :title="$t(hasPassword ? 'account.changePassword' : 'account.setPassword')"
        :text="$t(hasPassword ? 'account.changePasswordText' : 'account.setPasswordText')"
      >
        <PasswordForm :has-password="hasPassword" />
      </AccountSection>
      <AccountSection :title="$t('account.data')" :text="$t('account.dataText')">
        <UButton color="neutral" variant="outline" size="lg" icon="i-lucide-download" loading-auto @click="download">
          {{ $t('account.export') }}
        </UButton>
        <ActionErrors :errors="[]" :fault="exportFault" domain="account" class="mt-4" />
      </AccountSection>
      <AccountSection :title="$t('account.delete')" :text="$t('account.deleteText')">
        <UButton color="error" variant="outline" size="lg" @click="isDeleting = true">
          {{ $t('account.delete') }}
        </UButton>
      </AccountSection>
      <DeleteAccountDialog v-if="isDeleting" v-model:open="isDeleting" :user="user" :has-password="hasPassword" />
    </div>
  </div>
</template>
