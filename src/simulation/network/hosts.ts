// Models      the remote hosts, and how the scenario's faults affect them.
// Kafka       no Kafka code. A broker is modeled only as far as a client can observe it.
// Leaves out  how a broker spends its service time.

import { type Engine, RANK_WORLD } from '../../base/core/engine/engine.ts'
import { type Instant, later, type Ms, ms, NEVER, plus } from '../../base/core/time.ts'
import { FAULT, HEALED } from '../../base/core/trace/eventKinds.ts'
import { type EventIndex, RUN_SUBJECT } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type {
  ClientWorld,
  FaultEvent,
  Host,
  HostCondition,
  MessageLoss,
  MetadataResponse,
  Reset,
} from '../client/input/world.ts'
import * as rule from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { activeCondition, workDoneAt } from './conditions.ts'
import { kindsWithoutBroker } from './faultKinds.ts'

/** A host and one of its addresses. A socket also has the client's id for the host, and its state. */
export type HostAddress = {
  readonly host: number
  readonly address: number
  readonly node?: number
  readonly tcpUp?: boolean
  readonly resolvedAt?: Instant
}

const formerConditions = (addresses: Host['formerAddresses'], resolvedAt: Instant): Host['conditions'] | undefined =>
  addresses?.find(({ until }) => resolvedAt < until)?.conditions

export class Hosts {
  private readonly all: readonly Host[]
  private readonly byNode = new Map<number, number>()
  private readonly brokers: number[] = []
  private readonly faultEvents: EventIndex[] = []
  /** The number of messages that have matched each loss so far. */
  private readonly messageCounts = new Map<MessageLoss, number>()
  /** By host: the fault that has closed its port during the run, and all resets, including those of such faults. */
  private readonly closedBy: (number | undefined)[] = []
  readonly resets: Reset[][]

  constructor(
    private readonly world: ClientWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
  ) {
    world.hosts.forEach(({ boot, broker, coordinator }, host) => {
      if (broker !== undefined) this.brokers.push(broker)
      for (const node of [boot, broker, coordinator]) if (node !== undefined) this.byNode.set(node, host)
    })
    this.all = world.hosts
    this.resets = world.hosts.map(({ resets }) => [...resets])
    this.scheduleFaults()
  }

  /** Makes a host refuse connections because of a fault, or accept them again if it is undefined. */
  setClosedBy(host: number, fault: number | undefined): void {
    this.closedBy[host] = fault
  }

  /** The host index for a node id. */
  hostOf(node: number): number {
    return this.byNode.get(node) as number
  }

  /** The condition of a host address at the given time. */
  conditionAt(place: HostAddress, at: Instant): HostCondition {
    const condition = activeCondition(this.conditionsOf(place), at)
    const listener = this.closedBy[place.host]
    return listener === undefined ? condition : { ...condition, listener: 'refuses', by: { ...condition.by, listener } }
  }

  private conditionsOf({ host, address, node, tcpUp, resolvedAt = NEVER }: HostAddress): readonly HostCondition[] {
    const { conditions: own, advertised, formerAddresses, broker } = this.all[host]
    const former = formerAddresses && formerConditions(formerAddresses, resolvedAt)
    const whileConnecting = advertised && node === broker ? advertised : (former ?? own)
    const conditions = tcpUp ? own : whileConnecting
    return (conditions[address] ?? conditions[0]) as readonly HostCondition[]
  }

  /** The fault that drops a message sent now, or -1. This counts messages, so call it exactly once per message. */
  checkLoss({ host, address }: HostAddress, message: MessageLoss['message']): number {
    const { losses } = this.all[host]
    const { now } = this.engine
    let by = -1
    for (const loss of losses) {
      const concerned = loss.message === message && (loss.address === undefined || loss.address === address)
      if (!concerned || now < loss.at || now >= loss.until) continue
      const seen = (this.messageCounts.get(loss) ?? 0) + 1
      this.messageCounts.set(loss, seen)
      if (seen === loss.nth) by = loss.fault
    }
    return by
  }

  /** The fault that has dropped a connection without traffic since `since`, or -1. */
  idleFault({ host, address }: HostAddress, since: Instant): number {
    const { idleLimits } = this.all[host]
    if (!idleLimits) return -1
    for (const limit of idleLimits) {
      const droppedAt = Math.max(since + limit.idleFor, limit.at)
      if (droppedAt <= this.engine.now && droppedAt < limit.until && (limit.address ?? address) === address)
        return limit.fault
    }
    return -1
  }

  /** When the broker closes a connection that it last used at `since`, if it does. A paused broker does so when it resumes. */
  idleCloseOf(place: HostAddress, since: Instant): { at: Instant; fault: number } | undefined {
    return this.all[place.host].ownIdleLimits
      ?.flatMap(({ at: from, until, idleFor, fault, address = place.address }) => {
        // Selector.IdleExpiryManager.pollExpiredConnection compares strictly.
        const at = this.servedAt(place, later(plus(since, ms(idleFor + 1)), from), ms(0))
        return at < until && address === place.address ? { at, fault } : []
      })
      .sort((a, b) => a.at - b.at)[0]
  }

  /** Whether the fault with this index is a wrong advertised address. */
  isWrongAddress(fault: number): boolean {
    return this.world.faults.some(({ index, what }) => index === fault && what === 'wrong address')
  }

  /** The event of a fault, or `otherwise` if it has none. */
  faultEvent(fault: number, otherwise: number): EventIndex {
    return this.faultEvents[fault] ?? otherwise
  }

  /** When the broker finishes work that starts at `from`. */
  servedAt(place: HostAddress, from: Instant, work: Ms): Instant {
    return workDoneAt(this.conditionsOf(place), from, work)
  }

  /** Whether the connections to this address were reset at or after `since`. */
  wasReset(place: HostAddress, since: Instant): boolean {
    return this.resetsSince(place, since).length > 0
  }

  /** Like `wasReset`, but only if the host itself lost them. A firewall leaves the data that the host has received. */
  hasLostConnections(place: HostAddress, since: Instant): boolean {
    return this.resetsSince(place, since).some(({ what }) => what === 'forgotten by the host')
  }

  private resetsSince({ host, address }: HostAddress, since: Instant): Reset[] {
    const { now } = this.engine
    return this.resets[host].filter(
      (reset) => reset.at >= since && reset.at <= now && (reset.address ?? address) === address,
    )
  }

  /** The fault that makes a firewall drop the connections to this address in (now, `until`], or -1. */
  firewallFaultUntil({ host, address }: HostAddress, until: Instant): number {
    const { resets } = this.all[host]
    const { now } = this.engine
    const found = resets.find(
      (reset) =>
        reset.what === 'forgotten by the path' &&
        reset.at > now &&
        reset.at <= until &&
        (reset.address ?? address) === address,
    )
    return found?.fault ?? -1
  }

  /** The content of a metadata response written at `at`: the scripted entry, or else all brokers. */
  metadataAt(at: Instant): Pick<MetadataResponse, 'brokers' | 'rebootstrapRequired'> {
    const { answers } = this.world.metadata
    const scripted = answers.length > 0 ? answers.findLast((answer) => answer.at <= at) : undefined
    return scripted ?? { brokers: this.brokers, rebootstrapRequired: false }
  }

  private scheduleFaults(): void {
    const { engine, world } = this
    const onFault = engine.on((index) => this.recordFault(world.faults[index]))
    const onHealed = engine.on((index) => this.recordHealed(world.faults[index]))
    world.faults.forEach((fault, index) => {
      engine.schedule(fault.at, RANK_WORLD, onFault, index, 0, -1)
      // An instantaneous fault has no HEALED event.
      if (fault.until > fault.at) engine.schedule(fault.until, RANK_WORLD, onHealed, index, 0, -1)
    })
  }

  private subjectOf({ what, host }: FaultEvent): number {
    if (host === undefined) return this.tracing.writer.subjects.findIndex(({ kind }) => kind === 'controller')
    return kindsWithoutBroker.includes(what) ? RUN_SUBJECT : this.tracing.broker(host)
  }

  private recordFault(fault: FaultEvent): void {
    const { writer } = this.tracing
    this.faultEvents[fault.index] = writer.startEvent(
      this.engine.now,
      this.subjectOf(fault),
      FAULT,
      rule.INJECTED_FAULT,
      -1,
      -1,
    )
    writer.field(fault.index)
    writer.field(word(fault.what))
    writer.field(fault.until)
  }

  private recordHealed(fault: FaultEvent): void {
    const { writer } = this.tracing
    const cause = this.faultEvents[fault.index] ?? -1
    writer.startEvent(this.engine.now, this.subjectOf(fault), HEALED, rule.INJECTED_FAULT, cause, -1)
    writer.field(fault.index)
    writer.field(word(fault.what))
  }
}
