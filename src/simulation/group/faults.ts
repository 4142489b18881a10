// Starts and ends the faults of a run. Overlapping faults with the same effect act as one.

import { NEVER } from '../../base/core/time.ts'
import { FAULT, HEALED } from '../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT } from '../../base/core/trace/rules.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Consumer, Coordinator, GroupContext, GroupTimer } from './context.ts'
import { endsProcess, type GroupFault, type GroupFaultKind } from './input/world.ts'
import { COORDINATOR_SUBJECT, FIRST_CONSUMER_SUBJECT } from './trace/events.ts'

export type FaultTargets = GroupContext & {
  /** Its deadlines are the times of the scenario. */
  faultTimer(expire: () => void): GroupTimer
  readonly coordinator: Coordinator
  readonly consumers: readonly Consumer[]
  /** For a network that does not know the faults itself. */
  updateConnection?(consumer: number, effect: FaultEffect): void
  /** Such a network tells the consumer itself when it can fetch again. */
  setCutOff?(consumer: number, isCutOff: boolean, event: EventIndex): void
  closeConnections?(consumer: number): void
}

/** The combined effect of the active faults on a consumer. */
export type FaultEffect = {
  readonly isDown: boolean
  readonly isPaused: boolean
  readonly isCutOff: boolean
  readonly isLoading: boolean
  readonly slower: number
}

const subjectOf = ({ kind, consumer }: GroupFault): number =>
  kind === 'move coordinator' ? COORDINATOR_SUBJECT : FIRST_CONSUMER_SUBJECT + consumer

/** A slow batch starts with the next poll, so the consumer decides when it ends. */
const lasts = ({ kind }: GroupFault): boolean => kind !== 'start' && kind !== 'slow batch'

export class GroupFaults {
  /** The FAULT event of each active fault. */
  private readonly active = new Map<GroupFault, number>()
  private readonly notStarted: Set<number>

  constructor(
    private readonly group: FaultTargets,
    private readonly runEvent: EventIndex,
  ) {
    const { faults } = group.world
    this.notStarted = new Set(faults.filter(({ kind }) => kind === 'start').map(({ consumer }) => consumer))
    const edges = faults
      .flatMap((fault) => (lasts(fault) ? [fault.at, fault.until] : [fault.at]).map((at) => ({ at, fault })))
      .filter(({ at }) => at < NEVER)
      .sort((a, b) => a.at - b.at)
    const timer = group.faultTimer(() => {
      const edge = edges.shift()
      timer.set(edges[0]?.at ?? NEVER)
      if (edge) this.toggle(edge.fault)
    })
    timer.set(edges[0]?.at ?? NEVER)
  }

  hasStarted(consumer: number): boolean {
    return !this.notStarted.has(consumer)
  }

  private toggle(fault: GroupFault): void {
    const { coordinator, consumers } = this.group
    const consumer = consumers[fault.consumer]
    const before = this.effectOn(fault.consumer)
    const faultEvent = this.active.get(fault)
    const event = faultEvent === undefined ? this.begin(fault, before) : this.end(fault, faultEvent)
    const after = this.effectOn(fault.consumer)
    for (const each of consumers.keys()) this.group.updateConnection?.(each, this.effectOn(each))
    if (after.isLoading !== before.isLoading) {
      coordinator.setLoading(after.isLoading, event)
      for (const each of consumers) each.noteCoordinatorMove(event)
    }
    if (after.slower !== before.slower) consumer.noteSlowLink(after.slower > 0 ? event : -1)
    if (after.isPaused !== before.isPaused) consumer.setPaused(after.isPaused, event)
    if (after.isCutOff !== before.isCutOff) this.setCutOff(fault.consumer, after.isCutOff, event)
    if (before.isDown && !after.isDown) consumer.start(event)
    if ((after.isDown && !before.isDown) || (faultEvent === undefined && this.kills(fault)))
      this.stop(consumer, fault, event)
    if (fault.kind === 'slow batch') consumer.slowNextBatch(fault.until - fault.at, event)
  }

  private setCutOff(consumer: number, isCutOff: boolean, event: EventIndex): void {
    if (this.group.setCutOff) this.group.setCutOff(consumer, isCutOff, event)
    else this.group.consumers[consumer].setCutOff(isCutOff, event)
  }

  private begin(fault: GroupFault, { isDown }: FaultEffect): number {
    const { index, kind, consumer, until } = fault
    const event = this.group.write(subjectOf(fault), FAULT, INJECTED_FAULT, this.runEvent, [index, word(kind), until])
    if (lasts(fault)) this.active.set(fault, event)
    if (kind === 'start') this.notStarted.delete(consumer)
    else if (kind !== 'move coordinator' && (!isDown || this.kills(fault))) this.group.troubleEvents[consumer] = event
    return event
  }

  /** A crash also ends a process that is still closing. */
  private kills({ kind, consumer }: GroupFault): boolean {
    return kind === 'crash' && this.group.consumers[consumer].isRunning()
  }

  private end(fault: GroupFault, event: EventIndex): number {
    this.active.delete(fault)
    return this.group.write(subjectOf(fault), HEALED, INJECTED_FAULT, event, [fault.index, word(fault.kind)], event)
  }

  private stop(consumer: Consumer, fault: GroupFault, event: EventIndex): void {
    this.group.coordinator.disconnect?.(fault.consumer)
    if (fault.kind.startsWith('close')) return consumer.close(event, { remains: fault.kind !== 'close' })
    consumer.crash(event)
    this.group.closeConnections?.(fault.consumer)
  }

  private effectOn(consumer: number): FaultEffect {
    const faults = [...this.active.keys()].filter((f) => f.consumer === consumer || f.kind === 'move coordinator')
    const has = (kind: GroupFaultKind): boolean => faults.some((fault) => fault.kind === kind)
    return {
      isDown: !this.hasStarted(consumer) || faults.some(({ kind }) => endsProcess(kind)),
      isPaused: has('pause'),
      isCutOff: has('cut link'),
      isLoading: has('move coordinator'),
      slower: Math.max(0, ...faults.map(({ slower }) => slower)),
    }
  }
}
