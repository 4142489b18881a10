import { join } from 'node:path'
import type { Plugin } from 'vite'

export const WORKER_ENTRY = join(import.meta.dirname, '../../src/entry/worker.ts')

const WORKER_URL = /new URL\('[./]+entry\/worker\.ts',/
const PLACEHOLDER = 'globalThis.WORKER_SCRIPT'

/** Vite builds a worker by itself, so the code that it shares with the page would be downloaded twice. */
export function workerInPageBuild(): Plugin {
  let worker: string
  return {
    name: 'worker-in-page-build',
    apply: 'build',
    enforce: 'pre',
    buildStart() {
      worker = this.emitFile({ type: 'chunk', id: WORKER_ENTRY, name: 'worker' })
    },
    transform: { filter: { code: WORKER_URL }, handler: (code) => code.replace(WORKER_URL, `new URL(${PLACEHOLDER},`) },
    renderChunk(code) {
      const script = JSON.stringify(this.getFileName(worker).replace('assets/', ''))
      // Vite reports a failed import to `window`, which a worker lacks.
      return code.replace(PLACEHOLDER, script).replace('window.dispatchEvent(e)', 'self.dispatchEvent(e)')
    },
  }
}
