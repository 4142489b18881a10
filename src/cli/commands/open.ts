import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { allPresets } from '../../scenario/findPreset.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, InputError, UsageError } from '../command.ts'
import { readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { addressAt, DEFAULT_PORT, serve } from '../server.ts'
import { fragmentOf } from './link.ts'

const options = {
  port: { value: 'N', help: `the port, or 0 for any (default: the first free port from ${DEFAULT_PORT})` },
  'no-browser': { help: 'prints the address without opening it' },
  ...scenarioOptions,
} as const

export const open: Command = {
  name: 'open',
  usage: '[SCENARIO] [options]',
  summary: 'serves the page and opens it in the browser (default)',
  help: `Serves the page to this machine only, and opens it in the browser.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const port = values.port === undefined ? undefined : parsePort(values.port)
    const named = positionals.length > 0 ? await readOnlyScenario(positionals, terminal) : undefined
    const hasScenario = named || Object.keys(scenarioOptions).some((name) => name in values)
    const fragment = hasScenario
      ? `#${fragmentOf(applyOptions(named ?? allPresets[0], values, terminal), terminal)}`
      : ''
    const server = await serve(pageFolder(), port)
    const address = addressAt((server.address() as AddressInfo).port) + fragment
    terminal.write(`Timeout Lab is running at ${address} (press Ctrl+C to stop)\n`)
    if (!values['no-browser']) openBrowser(address)
    stopWithNpm()
    return EXIT.fine
  },
}

function parsePort(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw new UsageError(`--port must be a whole number from 0 to 65535, not '${text}'.`)
}

/** This code runs from a bundle, whose folder is next to the built page. */
function pageFolder(): string {
  const folder = join(import.meta.dirname, '..', 'dist')
  if (existsSync(join(folder, 'index.html'))) return folder
  throw new InputError(
    `The page is missing from ${folder}. Install Timeout Lab again, or use 'npm start' in a checkout.`,
  )
}

/** npm and npx forward signals to a shell, but not every shell forwards them to this process. */
function stopWithNpm(): void {
  if (!['start', 'npx'].includes(process.env.npm_lifecycle_event ?? '')) return
  const parent = process.ppid
  setInterval(() => process.ppid === parent || process.exit(), 500).unref()
}

/** Failure is harmless, because the address is also printed. */
function openBrowser(address: string): void {
  const { platform, env } = process
  const hasDesktop = platform === 'darwin' || platform === 'win32' || env.DISPLAY || env.WAYLAND_DISPLAY
  if (!hasDesktop || env.CI || env.BROWSER === 'none') return
  // Not `cmd /c start`, which interprets the & and % of a link.
  const [program, ...args] =
    platform === 'darwin' ? ['open'] : platform === 'win32' ? ['rundll32', 'url.dll,FileProtocolHandler'] : ['xdg-open']
  spawn(program, [...args, address], { detached: true, stdio: 'ignore' })
    .on('error', () => undefined)
    .unref()
}
