// npm run test:laws: runs the unit test files whose inputs depend on LAWS_SEED. Those import fast-check or the seed,
// directly or through other files in test/. Arguments are passed to Vitest.

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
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
const seeded = new Set(['fast-check', join('test', 'support', 'propertySeed.ts')])
for (const each of seeded) for (const [file, names] of imports) if (names.includes(each)) seeded.add(file)

const files = [...seeded].filter((file) => /\.test\.tsx?$/.test(file))
const vitest = ['node_modules/vitest/vitest.mjs', 'run', ...files, '--update=none', ...process.argv.slice(2)]
const env = { ...process.env, NODE_ENV: 'test' }
process.exitCode = spawnSync(process.execPath, vitest, { cwd: root, env, stdio: 'inherit' }).status ?? 1
