import { spawn } from 'node:child_process'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { allPresets } from '../../../base/scenario/findPreset.ts'
import { DEFAULT_PORT } from '../../../base/scenario/link/address.ts'
import { describeOptions, type OptionValues, parseArguments } from '../arguments.ts'
import { builtPage } from '../builtPage.ts'
import { type Command, EXIT, type Terminal, UsageError } from '../command.ts'
import { isLengthOpen } from '../openLength.ts'
import { addressFromEnvironment } from '../pageAddress.ts'
import { type Opened, readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { addressesOf, serve } from '../server.ts'
import { fragmentOf } from './link.ts'

const options = {
  port: { value: 'N', help: `the port, or 0 for any (default: the first free port from ${DEFAULT_PORT})` },
  host: { value: 'ADDRESS', help: 'serves other computers too: an address of this one, or 0.0.0.0 for all' },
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
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const port = values.port === undefined ? undefined : parsePort(values.port)
    const named = positionals.length > 0 ? await readOnlyScenario(positionals, terminal) : undefined
    const hasScenario = named || Object.keys(scenarioOptions).some((name) => name in values)
    const fragment = hasScenario ? `#${fragmentOf(asInPage(named ?? allPresets()[0], values, terminal), terminal)}` : ''
    const host = values.host?.replace(/^\[(.*)\]$/, '$1')
    if (host?.trim() === '') throw new UsageError('--host needs an address of this computer, or 0.0.0.0 for all.')
    const server = await serve(builtPage(), { port, host, teamAddress: addressFromEnvironment() })
    const [address, ...others] = addressesOf(server.address() as AddressInfo, networkInterfaces()).map(
      (each) => each + fragment,
    )
    const forOthers = others.map((each) => `Other computers can open ${each}\n`).join('')
    terminal.write(`Timeout Lab is running at ${address} (press Ctrl+C to stop)\n${forOthers}`)
    if (!values['no-browser']) openBrowser(address)
    stopWithNpm()
    return EXIT.fine
  },
}

/** Returns the scenario with the options. As when it is dropped on the page, a file without a run length gets `auto`. */
function asInPage(opened: Opened, values: OptionValues<typeof options>, terminal: Terminal): Opened {
  return applyOptions(opened, isLengthOpen(opened, values) ? { ...values, until: 'auto' } : values, terminal)
}

function parsePort(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw new UsageError(`--port must be a whole number from 0 to 65535, not '${text}'.`)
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
