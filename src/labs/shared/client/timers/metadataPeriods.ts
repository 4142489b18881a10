// The periods of the timers that decide when a client updates its metadata.

import { type EventIndex, fieldOf, wordAt } from '../../../../base/core/trace/trace.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import { CHOSEN, METADATA, SEND } from '../../../../simulation/client/trace/events.ts'
import { REBOOTSTRAP_TRIGGERED } from '../../../../simulation/client/trace/rules.ts'
import { QUERY_PERIODIC } from '../../../../simulation/client/trace/sparseRules.ts'
import type { OpenPeriod, PeriodList } from './periodList.ts'

export class MetadataPeriods {
  private age: OpenPeriod | undefined
  private backoff: OpenPeriod | undefined
  private rebootstrap: OpenPeriod | undefined
  /** How long the client tries to get metadata before it returns to its bootstrap servers, in ms. */
  private readonly trigger: number
  /** The interval of librdkafka's refresh in ms, which other updates do not reset. Undefined for a Java client. */
  private readonly fixedInterval: number | undefined

  constructor(
    private readonly list: PeriodList,
    { config, behavior, apiCall }: ClientWorld,
  ) {
    const hasTrigger = config.rebootstraps && 'rebootstrap' in behavior && behavior.rebootstrap === 'trigger'
    this.trigger = hasTrigger && apiCall?.client !== 'admin' ? config.rebootstrapTrigger : Infinity
    this.fixedInterval = 'sparseConnections' in behavior ? config.metadataMaxAge : undefined
  }

  readEvent(event: EventIndex, at: number, what: number, why: number): void {
    if (this.fixedInterval !== undefined) return this.readLibrdkafkaEvent(event, at, what, why, this.fixedInterval)
    if (what === CHOSEN) this.armRebootstrap(event, at)
    if (what !== METADATA) return
    const { list } = this
    const retryAt = fieldOf(list.trace, event, 'retryAt')
    switch (wordAt(list.trace, event, 'what')) {
      case 'failed':
        list.end(this.backoff, event, 'reset')
        this.backoff = list.arm('retry-backoff', event, retryAt, 'the next metadata update')
        break
      case 'updated':
        list.end(this.backoff, event)
        list.end(this.rebootstrap, event)
        list.end(this.age, event, 'reset')
        this.age = list.arm('metadata-age', event, retryAt, 'the next metadata update')
        break
      case 'rebootstrap':
        list.end(this.rebootstrap, event, why === REBOOTSTRAP_TRIGGERED ? 'expired' : 'reset')
        list.end(this.age, event)
        this.armRebootstrap(event, at)
        break
      case 'requested':
        list.end(this.age, event)
    }
  }

  /** Its rebootstrap timeout starts with a request, and ends with any response. */
  private readLibrdkafkaEvent(event: EventIndex, at: number, what: number, why: number, interval: number): void {
    const { list } = this
    if (what === SEND && wordAt(list.trace, event, 'api') === 'METADATA') this.armRebootstrap(event, at)
    if (what !== METADATA) return
    if (why === QUERY_PERIODIC) list.end(this.age, event, 'expired')
    const change = wordAt(list.trace, event, 'what')
    if (change !== 'requested') list.end(this.rebootstrap, event, why === REBOOTSTRAP_TRIGGERED ? 'expired' : 'stopped')
    const refreshAt = fieldOf(list.trace, event, 'retryAt')
    if (change !== 'updated' || refreshAt === this.age?.deadline) return
    list.end(this.age, event)
    // A period that began before the run is left out.
    const armedAt = refreshAt - interval
    if (armedAt >= 0) this.age = list.arm('metadata-age', event, refreshAt, 'the next metadata update', { armedAt })
  }

  private armRebootstrap(event: EventIndex, at: number): void {
    if (this.rebootstrap?.end !== 'running')
      this.rebootstrap = this.list.arm('rebootstrap', event, at + this.trigger, 'metadata')
  }
}
