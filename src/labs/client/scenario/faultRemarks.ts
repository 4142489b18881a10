// Tells the user when a fault does nothing, or when another fault changes what it does. For example, a fault may start
// after the end of the run. Or a broker freezes from 5 s to 10 s, while all its packets are dropped anyway, so that the
// client cannot notice. These remarks are not errors: the faults are kept and run.
//
// Faults on one broker have an order of precedence, in which a packet meets them: the network path, then the listener,
// and then the broker's process. A fault is masked if an earlier one in that order keeps the client from seeing it.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { faultHasDuration } from '../../../base/scenario/faultFields.ts'
import {
  type FaultRemark,
  lateFaultRemark,
  noEffect,
  noTarget,
  type RemarkText,
} from '../../../base/scenario/faultRemarks.ts'
import { type Fault, linkDirections } from '../../../base/scenario/faults.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import type { ClientFaultKind } from '../../../simulation/network/faultKinds.ts'
import { drops, faultPrecedence, refuses, takesPrecedence } from '../../shared/client/compile/hostConditions.ts'
import { brokerFaults, faultTargetOf } from '../../shared/client/faults.ts'

type IndexedFault = Fault & {
  /** Its position in the scenario's list. */
  readonly index: number
  /** The time at which it ends. It is Infinity if it never does. */
  readonly end: number
  /** Its place in the order of precedence, lowest first. It is Infinity if the fault has no such place. */
  readonly weight: number
  /** The indexes of the variants in which it is enabled. */
  readonly variants: readonly number[]
}

/** Topics, groups and leadership do not depend on the network path, so no other fault masks these. */
const LEADERSHIP_KINDS: readonly string[] = ['take over', 'no leader', 'no topic', 'no coordinator']
/** These have no effect in the Connections lab. */
const REQUESTS_LAB_KINDS: readonly string[] = [...LEADERSHIP_KINDS, 'answer error']
/** These only affect packets that have reached an open port. */
const BEHIND_LISTENER_KINDS: readonly string[] = [
  'backlog full',
  'stall',
  'tls mismatch',
  'mute',
  'pause',
  'answer error',
]
/** Two faults of one of these kinds do not add up. */
const NON_ADDING_KINDS: readonly string[] = ['unreachable', 'refuse', 'stop', ...BEHIND_LISTENER_KINDS]
/** During these, the broker does not answer a SYN with a SYN-ACK. */
const NO_SYN_ACK_KINDS: readonly string[] = ['unreachable', 'refuse', 'stop', 'backlog full']

/** The maximum number of overlaps reported per fault. */
const MAX_OVERLAP_REMARKS = 3

/** Returns the remarks on all faults of a scenario. */
export function clientFaultRemarks(scenario: Scenario): readonly FaultRemark[] {
  const faults = indexFaults(scenario)
  return faults.flatMap((fault) => {
    const remarks = listRemarks(fault, faults, scenario)
    return remarks.map((remark) => ({ fault: fault.index, ...remark }))
  })
}

function indexFaults({ lab, world, variants }: Scenario): readonly IndexedFault[] {
  // A variant can turn each fault on or off, by its index.
  const overridesByVariant = variants.map((variant) => new Map(variant.world?.faults))
  return world.faults.map((fault, index) => ({
    ...fault,
    index,
    end: faultHasDuration({ lab }, fault.kind) ? (fault.until ?? Number.POSITIVE_INFINITY) : fault.at,
    weight: faultPrecedence(fault),
    variants: [...variants.keys()].filter((variant) => overridesByVariant[variant].get(index) ?? fault.on),
  }))
}

/**
 * Returns the remarks on one fault. If it has no effect at all, only that is said, and not how it overlaps with others.
 */
function listRemarks(fault: IndexedFault, allFaults: readonly IndexedFault[], scenario: Scenario): RemarkText[] {
  const impossibility = findWhyImpossible(fault, scenario)
  if (impossibility) return [impossibility]

  const others = allFaults.filter((other) => other.index !== fault.index && haveSameTarget(fault, other))
  const masking = findCompleteMasking(fault, others)
  if (masking) return [masking]

  const texts = describeOverlaps(fault, others)
  const sameStart = describeSameStart(fault, others)
  if (sameStart) texts.unshift(sameStart)
  return texts.map((text) => ({ text }))
}

/** Returns why a fault cannot occur, whatever the other faults are. It is undefined if the fault can occur. */
function findWhyImpossible({ node, address, at, kind, partition }: Fault, scenario: Scenario): RemarkText | undefined {
  const { nodes, workload } = scenario.world
  const broker = nodes[node]
  if (!broker) return noTarget(`broker ${node + 1}`, formatCount(nodes.length, 'broker'))
  if (address !== undefined && address > broker.addresses)
    return noTarget(`address ${address}`, `${formatCount(broker.addresses, 'address', 'addresses')} for ${broker.name}`)

  const needsCoordinator = workload.kind === 'consumer' && workload.calls !== undefined
  if (kind === 'no coordinator' && !needsCoordinator)
    return noEffect(
      'only a consumer with a list of calls needs a coordinator',
      'In the Requests lab, choose such a consumer under Application.',
    )
  if (kind === 'wrong address' && workload.kind === 'send')
    return noEffect(
      'this run ends with the first metadata, before the client uses the address',
      'Use the Requests lab.',
    )
  if (REQUESTS_LAB_KINDS.includes(kind) && scenario.lab === 'client')
    return noEffect('it affects only records, and this scenario does not send any', 'Use the Requests lab.')
  if (partition !== undefined && workload.kind === 'produce' && partition >= workload.partitions)
    return noTarget(`partition ${partition}`, `${formatCount(workload.partitions, 'partition')}, numbered from 0`)
  if (kind === 'forget connections' && at === 0) return noEffect('no connection exists at 0 s', 'Start it later.')
  return lateFaultRemark(at, endOf(scenario))
}

/** Returns whether two faults affect the same address of a broker in some variant. A fault without an address affects all. */
function haveSameTarget(a: IndexedFault, b: IndexedFault): boolean {
  const shareAddress = a.address === undefined || b.address === undefined || a.address === b.address
  return a.node === b.node && shareAddress && a.variants.some((variant) => b.variants.includes(variant))
}

/** Returns `fault 1 (the broker is offline)`. The label of a fault that has no broker names its own subject. */
function nameFault({ index, kind }: IndexedFault): string {
  const { label, wording } = brokerFaults[kind as ClientFaultKind]
  return wording?.target ? `fault ${index + 1} (${label})` : `fault ${index + 1} (the broker ${label})`
}

/** Returns how a fault blocks the path or the listener, or undefined if it blocks neither. */
function describeBlocking(fault: Fault): string | undefined {
  const dropsToBroker = drops(fault, 'to broker')
  const dropsFromBroker = drops(fault, 'from broker')
  if (dropsToBroker && dropsFromBroker) return 'blocks both directions'
  if (dropsToBroker || fault.kind === 'unreachable') return 'blocks packets to the broker'
  if (dropsFromBroker) return 'blocks packets from the broker'
  if (refuses(fault)) return 'closes the port'
  if (fault.kind === 'backlog full') return 'blocks new connections'
  return undefined
}

// Faults that are masked for their whole time.

/** Returns the remark for a fault that another one masks from start to end, or undefined if none does. */
function findCompleteMasking(fault: IndexedFault, others: readonly IndexedFault[]): RemarkText | undefined {
  for (const other of others) {
    if (!covers(other, fault)) continue
    const reason = findMaskingReason(fault, other)
    if (reason) return noEffect(`${nameFault(other)} ${reason} the whole time`, 'Move or remove one of them.')
  }
  return undefined
}

/** Returns whether `cover` is active wherever and whenever `fault` is. */
function covers(cover: IndexedFault, fault: IndexedFault): boolean {
  const coversTime = cover.at <= fault.at && fault.end <= cover.end
  const coversAddress = cover.address === undefined || cover.address === fault.address
  return coversTime && coversAddress && fault.variants.every((variant) => cover.variants.includes(variant))
}

/** Returns what `cover` does that masks the fault, such as `closes the port`. It is undefined if the fault may still have an effect. */
function findMaskingReason(fault: IndexedFault, cover: IndexedFault): string | undefined {
  // The first three cases do not follow the order of precedence, so they come before it is checked. For example, a
  // `mute` broker sends no response, so it cannot send an error either.
  if (fault.kind === 'lose message') return isMessageLostAnyway(fault, cover) ? describeBlocking(cover) : undefined
  if (LEADERSHIP_KINDS.includes(fault.kind) || LEADERSHIP_KINDS.includes(cover.kind)) return undefined
  // The fault of one broker cannot mask a fault of the whole cluster.
  if (faultTargetOf(fault.kind) === 'cluster') return undefined
  if (fault.kind === 'answer error' && cover.kind === 'mute') return 'prevents responses to PRODUCE'
  if (!takesPrecedence(cover, fault)) return undefined
  if (fault.kind === cover.kind && NON_ADDING_KINDS.includes(fault.kind)) return findSameKindReason(fault, cover)
  return blocksAllAffectedPackets(cover, fault) ? describeBlocking(cover) : undefined
}

/**
 * Returns whether every message that a `lose message` fault is about is dropped or never sent while `cover` is active.
 */
function isMessageLostAnyway({ message = 'request' }: Fault, cover: Fault): boolean {
  if (message === 'SYN' || message === 'request') return drops(cover, 'to broker')
  if (message === 'answer') return drops(cover, 'from broker')
  // The remaining message is the SYN-ACK. It needs a SYN that arrives, a broker that accepts it, and the way back.
  return drops(cover, 'to broker') || drops(cover, 'from broker') || NO_SYN_ACK_KINDS.includes(cover.kind)
}

/** Returns why a fault of the same kind masks this one. A `mute` fault for only some requests does not mask a different one. */
function findSameKindReason(fault: Fault, cover: Fault): string | undefined {
  // The options say how a host is reported unreachable (`by`), which `error` a broker returns, and which requests a
  // mute broker still `answers`.
  const hasSameOptions = fault.by === cover.by && fault.error === cover.error && fault.answers === cover.answers
  if (hasSameOptions) return 'does the same'
  if (fault.kind !== 'mute') return 'takes precedence'
  return cover.answers === undefined ? 'prevents all responses' : undefined
}

/** Returns whether `cover` stops all packets on which `fault` could have an effect. */
function blocksAllAffectedPackets(cover: Fault, fault: Fault): boolean {
  if (linkDirections.every((way) => drops(cover, way))) {
    // A fault that ends the broker's connections still has an effect after the packets flow again.
    const endsConnections = refuses(fault) || fault.kind === 'forget connections'
    return !endsConnections
  }
  const isSameCut = fault.kind === 'cut link' && linkDirections.every((way) => drops(cover, way) === drops(fault, way))
  if (isSameCut) return true
  const blocksWayToListener = drops(cover, 'to broker') || cover.kind === 'unreachable' || refuses(cover)
  return blocksWayToListener && BEHIND_LISTENER_KINDS.includes(fault.kind)
}

// Faults that share only a part of their time, or that both have an effect.

/** Returns a sentence if a fault that is listed earlier starts at the same time. */
function describeSameStart(fault: IndexedFault, others: readonly IndexedFault[]): string | undefined {
  if (LEADERSHIP_KINDS.includes(fault.kind)) return undefined
  const previous = others.findLast(
    ({ at, index, kind }) => at === fault.at && index < fault.index && !LEADERSHIP_KINDS.includes(kind),
  )
  if (!previous) return undefined
  return `This fault starts in the same millisecond as ${nameFault(previous)}, which is applied first.`
}

/** Returns a text for each overlap with a fault of higher precedence. It says whether that fault masks this one, or both apply. */
function describeOverlaps(fault: IndexedFault, others: readonly IndexedFault[]): string[] {
  // A fault without a place in the order of precedence is never masked in this way.
  if (!Number.isFinite(fault.weight)) return []
  return others
    .filter((other) => takesPrecedence(other, fault))
    .filter((other) => Math.max(other.at, fault.at) < Math.min(other.end, fault.end))
    .sort((a, b) => (takesPrecedence(a, b) ? -1 : 1))
    .slice(0, MAX_OVERLAP_REMARKS)
    .map((other) => `${formatOverlapTime(fault, other)}, ${describeOverlap(fault, other)}`)
}

function formatOverlapTime(a: IndexedFault, b: IndexedFault): string {
  const start = formatPreciseDuration(Math.max(a.at, b.at))
  const endAt = Math.min(a.end, b.end)
  return Number.isFinite(endAt) ? `From ${start} to ${formatPreciseDuration(endAt)}` : `From ${start} on`
}

/** Returns what `other`, which takes precedence, does to the fault while both are active. */
function describeOverlap(fault: IndexedFault, other: IndexedFault): string {
  const otherName = nameFault(other)
  const blocking = describeBlocking(other)
  if (blocking && isMaskedWhileActive(fault, other)) {
    if (other.weight !== fault.weight) return `${otherName} takes precedence. It ${blocking}.`
    if (other.at < fault.at) return `${otherName} takes precedence because it starts earlier. It ${blocking}.`
    return `${otherName} takes precedence because it is listed first. It ${blocking}.`
  }
  if (fault.kind === 'slow link' && other.kind === 'slow link')
    return `${otherName} also applies. Delays in the same direction add up.`
  return `${otherName} also applies.`
}

/** Returns whether `blocker`, while it is active, hides the fault from the client. */
function isMaskedWhileActive(fault: Fault, blocker: Fault): boolean {
  // A fault that drops packets in a direction which the blocker leaves open still has an effect.
  const dropsMoreThanBlocker = linkDirections.some((way) => drops(fault, way) && !drops(blocker, way))
  if (dropsMoreThanBlocker) return false
  if (fault.kind === 'slow link') return linkDirections.some((way) => drops(blocker, way))
  // A full backlog spares open connections, so other faults still affect those.
  if (blocker.kind === 'backlog full') return fault.kind === 'backlog full'
  return true
}
