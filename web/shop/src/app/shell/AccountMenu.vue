<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useLogin } from '@/account/useLogin'
import { useSession } from '@/account/useSession'

const props = defineProps<{ login: RouteLocationRaw }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const { user, isStaff } = useSession()
const { logOut } = useLogin()

async function leave() {
  if (await logOut()) await router.push({ name: 'home' })
  else toast.add({ title: t('app.menu.logoutFailed'), color: 'error' })
}

const items = computed(() => [
  [{ type: 'label' as const, label: (user.value?.isGuest ? user.value.email : user.value?.username) ?? '' }],
  [
    { label: t('app.menu.orders'), icon: 'i-lucide-package', to: { name: 'orders' } },
    { label: t('app.menu.account'), icon: 'i-lucide-user-round', to: { name: 'account' } },
    ...(isStaff.value ? [{ label: t('app.menu.console'), icon: 'i-lucide-gauge', to: { name: 'console' } }] : []),
  ],
  // A guest who logs out would lose access to the orders. The account page warns of that beside its button.
  user.value?.isGuest
    ? [{ label: t('app.login'), icon: 'i-lucide-arrow-right', to: props.login }]
    : [{ label: t('app.menu.logout'), icon: 'i-lucide-log-out', onSelect: () => void leave() }],
])
</script>

<template>
  <UDropdownMenu :items="items" :content="{ align: 'end' }" :modal="false">
    <UButton color="neutral" variant="ghost" icon="i-lucide-user-round-check" :aria-label="$t('app.account')" />
  </UDropdownMenu>
</template>
