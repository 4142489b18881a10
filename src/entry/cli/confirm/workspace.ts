// A temporary folder and the processes in it. Neither outlives this process, however it ends.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'

/**
 * Reads lists of process IDs until its input ends, which also happens after a SIGKILL of this process. It has its own
 * session, so that a signal to the process group misses it. SIGKILL also ends a frozen process.
 */
const CLEANUP =
  'ids=; while read -r line; do ids=$line; done; [ -z "$ids" ] || { kill -KILL $ids; sleep 1; }; rm -rf "$1"'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** These could add an agent or open a port. */
const NO_JAVA_OPTIONS = { JAVA_TOOL_OPTIONS: undefined, JDK_JAVA_OPTIONS: undefined, _JAVA_OPTIONS: undefined }

/** `ended` resolves to the exit code when all output is read. */
export type Child = { readonly handle: ChildProcessWithoutNullStreams; readonly ended: Promise<number | undefined> }

export class Workspace {
  readonly folder = resolve(tmpdir(), `timeout-lab-${randomUUID()}`)
  private readonly cleanup = spawn('/bin/sh', ['-c', CLEANUP, 'sh', this.folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  private readonly children = new Set<Child>()

  /** Throws the operating system's error if the folder cannot be created. Call `close` in any case. */
  open(): void {
    for (const signal of SIGNALS) process.once(signal, this.onSignal)
    mkdirSync(this.folder, { mode: 0o700 })
  }

  start(program: string, args: readonly string[], cwd = this.folder): Child {
    const handle = spawn(program, args, { cwd, env: { ...process.env, ...NO_JAVA_OPTIONS } })
    // Both errors show as the end of the process.
    for (const source of [handle, handle.stdin]) source.once('error', () => undefined)
    const ended = new Promise<number | undefined>((done) =>
      handle.on('close', (code) => {
        this.children.delete(child)
        this.report()
        done(code ?? undefined)
      }),
    )
    const child = { handle, ended }
    this.children.add(child)
    this.report()
    return child
  }

  async killAll(): Promise<void> {
    for (const { handle } of this.children) handle.kill('SIGKILL')
    await Promise.all(Array.from(this.children, ({ ended }) => ended))
  }

  async close(): Promise<void> {
    await this.killAll()
    this.remove()
  }

  private remove(): void {
    for (const signal of SIGNALS) process.off(signal, this.onSignal)
    this.cleanup.stdin.end('\n')
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  /** It does not wait, so that no other code takes the ends of the processes for a failure. */
  private readonly onSignal = (signal: NodeJS.Signals): void => {
    for (const { handle } of this.children) handle.kill('SIGKILL')
    this.remove()
    process.kill(process.pid, signal)
  }

  private report(): void {
    this.cleanup.stdin.write(`${[...this.children].flatMap(({ handle }) => handle.pid ?? []).join(' ')}\n`)
  }
}
