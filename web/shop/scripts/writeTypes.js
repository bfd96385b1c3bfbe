// Writes the generated files that only the type check reads. They are below node_modules, where git ignores them and
// they do not outdate the build.
import { mkdirSync, writeFileSync } from 'node:fs'
import { minifyIntrospection, outputIntrospectionFile } from '@gql.tada/internal'
import { introspectionFromSchema } from 'graphql'
import { resolveConfig } from 'vite'
import { readSchema } from './generate.js'

const folder = new URL('../node_modules/.schema/', import.meta.url)
const introspection = minifyIntrospection(introspectionFromSchema(readSchema()))
mkdirSync(folder, { recursive: true })
// Preprocessing saves the type checker from indexing the schema itself.
writeFileSync(new URL('introspection.d.ts', folder), outputIntrospectionFile(introspection, { fileType: '.d.ts', shouldPreprocess: true }))

// Nuxt UI's plugin writes its theme to node_modules/.nuxt-ui while the configuration loads.
await resolveConfig({}, 'serve')
