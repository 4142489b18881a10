// The Java processes of 1 real run, and what they print.

import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { InputError } from '../command.ts'
import { type RealEvent, readEvent } from './events.ts'
import type { Java } from './installation.ts'
import type { Child } from './workspace.ts'

const CHECK_EVERY_MS = 20

export class Processes {
  readonly events: RealEvent[] = []
  private readonly running = new Map<string, Child & { mayEnd?: boolean }>()
  private failure: InputError | undefined

  constructor(
    private readonly java: Java,
    private readonly folder: string,
  ) {}

  note(process: string, kind: string, text = ''): void {
    this.events.push({ at: Date.now(), process, kind, text })
  }

  isRunning(name: string): boolean {
    return this.running.has(name)
  }

  start(name: string, role: 'server' | 'clients'): void {
    const child = this.java.start(['Main', ...(role === 'server' ? [role, `${name}.properties`] : [])], this.folder)
    let lastError = ''
    this.running.set(name, child)
    this.note(name, 'start')
    child.handle.stderr.resume()
    createInterface(child.handle.stdout).on('line', (line) => {
      const event = readEvent(name, line)
      if (event?.kind === 'error') lastError = ` ${event.text.slice(0, 400)}`
      else if (event) this.events.push(event)
    })
    void child.ended.then(() => {
      if (!this.running.get(name)?.mayEnd)
        this.failure ??= new InputError(`The process ${name} has ended by itself.${lastError}`)
      this.running.delete(name)
    })
  }

  signal(name: string, signal: NodeJS.Signals): void {
    const child = this.running.get(name)
    if (!child) return
    child.mayEnd ||= signal === 'SIGKILL' || signal === 'SIGTERM'
    child.handle.kill(signal)
    this.note(name, signal)
  }

  command(name: string, line: string): void {
    const child = this.running.get(name)
    if (!child) return
    child.mayEnd ||= line.startsWith('vanish')
    child.handle.stdin.write(`${line}\n`)
    this.note(name, 'command', line)
  }

  /** A condition that holds once the process has printed such an event, from now on. */
  prints(name: string, wanted: string): () => boolean {
    const from = this.events.length
    return () => this.events.slice(from).some(({ process, kind }) => process === name && kind === wanted)
  }

  /** Calls `isDone` until it is true. Throws an InputError if a process ends that should run. */
  async until(isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      const before = Date.now()
      await sleep(CHECK_EVERY_MS)
      if (this.failure) throw this.failure
      const late = Date.now() - before - CHECK_EVERY_MS
      if (late > 5 * CHECK_EVERY_MS) this.note('timeout-lab', 'late', String(late))
    }
  }
}
