import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { builtAt, lastChange, root } from './sources.mjs'

/** Runs a script in this folder. Prints its output to stderr only if it fails. */
export function quietly(script, ...args) {
  const done = spawnSync(process.execPath, [join(root, 'scripts', script), ...args], { cwd: root, encoding: 'utf8' })
  if (done.status === 0) return
  process.stderr.write(`${done.stdout ?? ''}${done.stderr ?? ''}${done.error?.message ?? ''}`)
  process.exit(done.status ?? 1)
}

/**
 * Runs a TypeScript entry point in this process, and rebuilds its bundle first if a source file is newer. Only the
 * entry point writes to stdout, and it sets the exit code.
 */
export async function run(entry, folder, args) {
  // npm writes this file last. If it is missing, nothing is installed or another command is still installing.
  if (!existsSync(join(root, 'node_modules', '.package-lock.json'))) {
    process.stderr.write('Installing dependencies ...\n')
    quietly('setup.mjs')
  }
  const bundle = join(folder, `${entry.slice(entry.lastIndexOf('/') + 1, -'.ts'.length)}.js`)
  const changed = lastChange('src', dirname(entry), 'scripts/bundle.mjs', 'package.json', 'package-lock.json')
  if (builtAt(bundle) <= changed) quietly('bundle.mjs', entry, folder)
  process.argv = [process.execPath, join(root, bundle), ...args]
  await import(pathToFileURL(join(root, bundle)).href)
}
