// npm start: rebuilds the page if its sources changed, serves it locally, and opens it.

import { spawn } from 'node:child_process'
import { build, preview } from 'vite'
import { builtAt, lastChange, root } from './sources.mjs'

/** Opens the URL in the default browser. Failure is harmless, because the URL is also printed. */
function open(address) {
  const { platform, env } = process
  const desktop = platform === 'darwin' || platform === 'win32' || env.DISPLAY || env.WAYLAND_DISPLAY
  if (!desktop || env.CI || env.BROWSER === 'none') return
  const [command, ...args] =
    platform === 'darwin' ? ['open'] : platform === 'win32' ? ['cmd', '/c', 'start', ''] : ['xdg-open']
  const opener = spawn(command, [...args, address], { detached: true, stdio: 'ignore' })
  opener.on('error', () => undefined)
  opener.unref()
}

if (builtAt('dist/index.html') <= lastChange('src', 'public', 'index.html', 'vite.config.ts', 'package-lock.json')) {
  console.log('Building ...')
  await build({ root, logLevel: 'warn' })
}

// The server runs in this process, so both stop together. If the port is in use, it tries the next one.
const server = await preview({ root, logLevel: 'warn', preview: { port: 4173, strictPort: false } })
const [address] = server.resolvedUrls.local
console.log(`Timeout Lab is running at ${address} (press Ctrl+C to stop)`)
open(address)

// npm forwards signals to a shell, but not every shell forwards them to this process. So exit when npm is gone.
if (process.env.npm_lifecycle_event) {
  const parent = process.ppid
  setInterval(() => process.ppid === parent || process.exit(), 500).unref()
}
