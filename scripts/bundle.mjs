// node scripts/bundle.mjs src/entry/cli/main.ts .cli: bundles a TypeScript entry point and its imports into one file for Node.

import { mkdirSync, renameSync, rmSync, utimesSync } from 'node:fs'
import { basename, join } from 'node:path'
import { build } from 'vite'
import { root } from './sources.mjs'

const [entry, folder] = process.argv.slice(2)
const file = `${basename(entry, '.ts')}.js`
const began = new Date()

// Build in a temporary folder and then move the file, so that concurrent commands never read a partial bundle.
const draft = join(root, folder, `draft-${process.pid}`)
mkdirSync(draft, { recursive: true })
try {
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: join(root, entry),
      outDir: draft,
      target: 'node20',
      // Keep names readable in stack traces.
      minify: false,
      rolldownOptions: { output: { entryFileNames: file, codeSplitting: false, topLevelVar: false } },
    },
  })
  // Date the bundle to the start of the build, so that an edit made during the build counts as newer.
  utimesSync(join(draft, file), began, began)
  renameSync(join(draft, file), join(root, folder, file))
} finally {
  rmSync(draft, { recursive: true, force: true })
}
