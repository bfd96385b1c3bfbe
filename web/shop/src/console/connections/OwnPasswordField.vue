<script setup lang="ts">
import { useSession } from '@/account/useSession'
import TextField from '@/ui/TextField.vue'

const password = defineModel<string>({ required: true })
const { user } = useSession()
</script>

<template>
  <div>
    <!-- Keeps a password manager from filling the login into the field above. -->
    <input :value="user?.email" autocomplete="username" readonly hidden />
    <TextField
      v-model="password"
      name="password"
      type="password"
      required
      autocomplete="current-password"
      :label="$t('consoleConnections.fields.password')"
      :help="$t('consoleConnections.help.password', { email: user?.email })"
    />
  </div>
</template>
