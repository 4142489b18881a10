// npm run test:laws: runs the laws with all their inputs, and the whole runs that test:all leaves out.
// A file with laws imports fast-check, the seed or sample.ts,
// directly or through other files in test/. Arguments are passed to Vitest. With arguments, the browser's laws are left out.

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { buildPage } from './build.mjs'
import { setup as chooseLawsSeed } from './lawsSeed.mjs'
import { root } from './sources.mjs'

const importsOf = (file) =>
  [...readFileSync(join(root, file), 'utf8').matchAll(/ from '([^']+)'$/gm)].map(([, name]) =>
    name.startsWith('.') ? join(dirname(file), name) : name,
  )

const imports = readdirSync(join(root, 'test'), { recursive: true })
  .filter((file) => /\.tsx?$/.test(file))
  .map((file) => join('test', file))
  .map((file) => [file, importsOf(file)])

// The loop also visits the files that it adds.
const seeded = new Set(['fast-check', ...['propertySeed.ts', 'sample.ts'].map((file) => join('test', 'support', file))])
for (const each of seeded) for (const [file, names] of imports) if (names.includes(each)) seeded.add(file)

const files = [...seeded].filter((file) => /\.test\.tsx?$/.test(file))
const vitest = ['node_modules/vitest/vitest.mjs', 'run', ...files, '--update=none', ...process.argv.slice(2)]
const hasWholeRun = (file) => readFileSync(join(root, file), 'utf8').includes("'@whole'")
const specs = imports
  .map(([file]) => file)
  .filter((file) => file.endsWith('.spec.ts') && (seeded.has(file) || hasWholeRun(file)))
  .map((file) => basename(file))

chooseLawsSeed()
const env = { ...process.env, NODE_ENV: 'test', TEST_SAMPLE: '' }
function run(args) {
  if (spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' }).status !== 0) process.exitCode = 1
}

run(vitest)
if (process.argv.length === 2) {
  await buildPage()
  run(['node_modules/@playwright/test/cli.js', 'test', ...specs])
}
