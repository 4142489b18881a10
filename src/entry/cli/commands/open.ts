// The command `open`, which is also the default. It serves the built page on this computer, and opens it in the browser.
//
// The server only hands out files. A scenario reaches the page in the address, after the #. So `timeout-lab open two-dead`
// prints an address that ends in the link of that preset.

import { spawn } from 'node:child_process'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { allPresets } from '../../../base/scenario/findPreset.ts'
import { DEFAULT_PORT } from '../../../base/scenario/link/address.ts'
import { describeOptions, type OptionValues, parseArguments } from '../arguments.ts'
import { builtPage } from '../builtPage.ts'
import { type Command, EXIT, type Terminal, UsageError } from '../command.ts'
import { addressFromEnvironment } from '../pageAddress.ts'
import { type Opened, readOnlyScenario, runningToOutcome, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { addressesOf, serve } from '../server.ts'
import { fragmentOf } from './link.ts'

const MAX_PORT = 65_535
const PARENT_CHECK_INTERVAL_MS = 500

const options = {
  port: { value: 'N', help: `the port, or 0 for any (default: the first free port from ${DEFAULT_PORT})` },
  host: {
    value: 'ADDRESS',
    help: 'lets other computers open the page. Give an address of this computer, or 0.0.0.0 for all its addresses.',
  },
  'no-browser': { help: 'prints the address without opening it' },
  ...scenarioOptions,
} as const

export const open: Command = {
  name: 'open',
  usage: '[SCENARIO] [options]',
  options,
  takes: 'scenario',
  summary: 'serves the page and opens it in the browser (default)',
  help: `Serves the page and opens it in the browser. Without --host, only this computer can reach it.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  run: serveAndOpen,
}

async function serveAndOpen(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values, positionals } = parseArguments(args, options)
  const port = values.port === undefined ? undefined : parsePort(values.port)
  const fragment = await buildFragment(positionals, values, terminal)
  const host = values.host === undefined ? undefined : parseHost(values.host)

  // `teamAddress` is the address of a hosted copy of the page, if the environment names one.
  const server = await serve(builtPage(), { port, host, teamAddress: addressFromEnvironment() })
  const [mainAddress, ...otherAddresses] = addressesOf(server.address() as AddressInfo, networkInterfaces())
  let message = `Timeout Lab is running at ${mainAddress}${fragment} (press Ctrl+C to stop)\n`
  for (const address of otherAddresses) message += `Other computers can open ${address}${fragment}\n`
  terminal.write(message)

  if (!values['no-browser']) openBrowser(mainAddress + fragment)
  exitTogetherWithNpm()
  return EXIT.fine
}

/** Returns the end of the address, from the # on. It is empty if the arguments say nothing about a scenario. */
async function buildFragment(
  positionals: readonly string[],
  values: OptionValues<typeof options>,
  terminal: Terminal,
): Promise<string> {
  const hasScenarioArgument = positionals.length > 0
  const hasScenarioOption = Object.keys(scenarioOptions).some((name) => name in values)
  if (!hasScenarioArgument && !hasScenarioOption) return ''

  // Options without a scenario change the first preset.
  const opened: Opened = hasScenarioArgument ? await readOnlyScenario(positionals, terminal) : allPresets()[0]
  const edited = applyOptions(runningToOutcome(opened), values, terminal)
  return `#${fragmentOf(edited, terminal)}`
}

function parsePort(text: string): number {
  const isPort = /^\d+$/.test(text) && Number(text) <= MAX_PORT
  if (!isPort) throw new UsageError(`--port must be a whole number from 0 to ${MAX_PORT}, not '${text}'.`)
  return Number(text)
}

/** Returns the address without the brackets that an IPv6 address can have, as in [::1]. */
function parseHost(text: string): string {
  const host = text.replace(/^\[(.*)\]$/, '$1')
  if (host.trim() === '') throw new UsageError('--host needs an address of this computer, or 0.0.0.0 for all.')
  return host
}

/** Opens the address if there is a desktop. A failure is harmless, because the address is also printed. */
function openBrowser(address: string): void {
  const { platform, env } = process
  const hasDesktop = platform === 'darwin' || platform === 'win32' || env.DISPLAY || env.WAYLAND_DISPLAY
  const isUnwanted = env.CI || env.BROWSER === 'none'
  if (!hasDesktop || isUnwanted) return

  const [program, ...args] = chooseBrowserCommand(address)
  const child = spawn(program, args, { detached: true, stdio: 'ignore' })
  child.on('error', () => undefined)
  child.unref()
}

function chooseBrowserCommand(address: string): string[] {
  if (process.platform === 'darwin') return ['open', address]
  // Not `cmd /c start`, which interprets the & and % of a link.
  if (process.platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler', address]
  return ['xdg-open', address]
}

/**
 * If npm or npx has started this process, makes it exit when its parent is gone. They forward signals to a shell, but not
 * every shell forwards them to this process.
 */
function exitTogetherWithNpm(): void {
  const npmCommand = process.env.npm_lifecycle_event
  if (npmCommand !== 'start' && npmCommand !== 'npx') return
  const parentId = process.ppid
  const timer = setInterval(() => {
    if (process.ppid !== parentId) process.exit()
  }, PARENT_CHECK_INTERVAL_MS)
  timer.unref()
}
