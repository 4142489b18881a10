import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'
import { WORKER_FILE } from '../../src/app/offline/workerFile.ts'

/** Writes the service worker for the built page in `folder`. A change to any file of the page changes the worker. */
export function writeServiceWorker(folder: string): void {
  const source = readFileSync(join(import.meta.dirname, 'serviceWorker.js'), 'utf8')
  const page = readFileSync(join(folder, 'index.html'), 'utf8')
  const entry = /assets\/index-[\w-]+\.js/.exec(page)?.[0]
  if (entry === undefined) throw new Error(`index.html in ${folder} must load a script named assets/index-HASH.js.`)
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map(normalizePath)
    // Servers refuse hidden files such as .DS_Store, and one missing file fails the installation.
    .filter((file) => file !== WORKER_FILE && file !== 'index.html' && !/(^|\/)\.|\.map$/.test(file))
    .filter((file) => statSync(join(folder, file)).isFile())
    .sort()
  const hash = createHash('sha256').update(source).update(page)
  for (const file of files) hash.update(file).update(readFileSync(join(folder, file)))
  const build = { version: hash.digest('hex').slice(0, 16), entry, files }
  writeFileSync(join(folder, WORKER_FILE), `const BUILD = ${JSON.stringify(build)};\n${source}`)
}

/** Adds the service worker. It reads the written folder, because the bundle lacks the files of public/. */
export const offline = (): Plugin => ({
  name: 'offline',
  apply: 'build',
  writeBundle: ({ dir = 'dist' }) => writeServiceWorker(dir),
})
