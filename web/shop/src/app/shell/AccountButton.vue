<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useRoute } from 'vue-router'
import { loginFrom } from '@/account/loginFrom'
import { useSession } from '@/account/useSession'
import PlainButton from '@/ui/PlainButton.vue'

const AccountMenu = defineAsyncComponent(() => import('./AccountMenu.vue'))

const route = useRoute()
const { user } = useSession()

const FORMS = ['login', 'register', 'forgotten-password', 'reset-password', 'setup']
const isForm = computed(() => FORMS.includes(String(route.name)))
/** The login returns to the current page, or to the redirect target of a form. */
const login = computed(() => {
  if (isForm.value) return { name: 'login', query: route.query, hash: route.hash }
  return route.path === '/' ? { name: 'login' } : loginFrom(route.fullPath)
})
</script>

<template>
  <AccountMenu v-if="user" :login="login" />
  <PlainButton
    v-else
    :to="login"
    :replace="isForm"
    variant="ghost"
    icon="i-lucide-user-round"
    :aria-label="$t('app.login')"
  />
</template>
