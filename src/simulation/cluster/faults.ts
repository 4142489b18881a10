// Applies the faults of a scenario to the processes of the brokers.

import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Context } from './context.ts'
import type { Fetchers } from './fetchers.ts'
import { effectOnBroker, type FaultState } from './input/faultEffects.ts'
import type { ClusterFault } from './input/world.ts'
import type { BrokerProcess } from './process.ts'

/** `broker` is restarting. It had this PROCESS event before. The first `count` brokers restart. */
type RollingRestart = { readonly fault: number; readonly count: number; broker: number; event: EventIndex }

export class Faults {
  private rolling: RollingRestart[] = []
  /** By broker, how often a restart has ended the faults that kept it down. */
  private readonly restarts: number[] = []

  constructor(
    private readonly context: Context,
    private readonly processes: readonly BrokerProcess[],
    private readonly fetchers: Fetchers,
  ) {
    for (const fault of context.input.faults) context.at(fault.at, () => this.begin(fault))
  }

  get isRolling(): boolean {
    return this.rolling.length > 0
  }

  /** The index of the broker that a rolling restart waits for, or -1. */
  get awaitedBroker(): number {
    return this.rolling[0]?.broker ?? -1
  }

  /** Restarts the next broker of a rolling restart once the current one is back in all its ISRs, or has opened its port. */
  continueRolling(): void {
    if (!this.isRolling) return
    const { assignments, input } = this.context
    for (const restart of this.rolling) {
      const { id, state, event, controller, isListening } = this.processes[restart.broker]
      const isInSync = controller.metadata.partitions.every(
        ({ isr }, n) => isr.includes(id) || !assignments[n].includes(id),
      )
      const isBack = input.workload.restartWaitsFor === 'port' ? isListening : isInSync
      if (event > restart.event && state === 'running' && isBack) this.restart(restart, id + 1)
    }
    this.rolling = this.rolling.filter(({ broker, count }) => broker < count)
  }

  private restart(restart: RollingRestart, broker: number): void {
    const process = this.processes[broker]
    restart.broker = broker
    if (broker >= restart.count) return
    restart.event = process.event
    process.fault = restart.fault
    process.shutDown()
  }

  private begin({ kind, index, broker, until, brokers = Infinity }: ClusterFault): void {
    const process = this.processes[broker]
    const { state, ends, hitsAllBrokers } = effectOnBroker(kind)
    if (hitsAllBrokers) {
      const restart = { fault: index, count: Math.min(brokers, this.processes.length), broker: 0, event: 0 }
      this.rolling.push(restart)
      return this.restart(restart, 0)
    }
    process.fault = index
    this.context.lastChange = process.faultEvent
    if (state) {
      process.faults[state]++
      const restarts = this.restarts[broker]
      this.context.at(until, () => (state !== 'down' || restarts === this.restarts[broker]) && this.end(process, state))
    }
    if (kind === 'restart' && process.faults.down > 0) this.startAgain(process)
    else if (ends) process[ends]()
  }

  /** A restart starts a broker that is down. One that is still shutting down starts when it has ended. */
  private startAgain(process: BrokerProcess): void {
    this.restarts[process.id] = (this.restarts[process.id] ?? 0) + 1
    process.faults.down = 0
    process.start(process.faultEvent)
  }

  private end(process: BrokerProcess, state: FaultState): void {
    if (--process.faults[state] > 0) return
    if (state === 'down') return process.start(process.faultEvent)
    if (state === 'silent' || state === 'isolated') process.resume()
    this.fetchers.retry(process.id, process.faultEvent)
  }
}
