<script setup lang="ts">
import { shortId } from '@/ui/shortId'
import ApiKeyName from '../../apiKeys/ApiKeyName.vue'
import ConsoleLink from '../access/ConsoleLink.vue'
import { useActor } from './useActor'

/** The actor of a change: an account by its email address, an API key by its name, a shell login, or the shop itself. */
const props = defineProps<{ actor: string }>()

const OF_KEY = 'key:'

const { account, email } = useActor(() => props.actor)
</script>

<template>
  <ConsoleLink
    v-if="account"
    :to="{ name: 'console-customer', params: { id: account } }"
    class="text-primary hover:underline"
    :title="actor"
  >
    {{ email ?? shortId(account) }}
  </ConsoleLink>
  <ApiKeyName v-else-if="actor.startsWith(OF_KEY)" :id="actor.slice(OF_KEY.length)" />
  <span v-else>{{ actor.startsWith('service:') ? $t('console.automatic') : actor }}</span>
</template>
