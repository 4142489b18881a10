// What a person may not see at once in a list of faults: which of them do nothing, and which of two decides. Nothing here is a problem:
// such faults are kept, and run.

import { formatPreciseDuration } from '../../../core/text/duration.ts'
import { faultHasDuration } from '../../../scenario/faultFields.ts'
import { type FaultRemark, lateFaultRemark } from '../../../scenario/faultRemarks.ts'
import { type Fault, type FaultKind, linkDirections } from '../../../scenario/faults.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { faultPrecedence } from '../compile/hostConditions.ts'

/** A fault with its index, its end, what it weighs, and the variants in which it is on. */
type IndexedFault = Fault & {
  readonly index: number
  readonly end: number
  readonly weight: number
  readonly variants: readonly number[]
}

/** A fault that more others overlap says no more of them. */
const MAX_OVERLAP_REMARKS = 3

/** All that is to be said about the faults of a scenario, fault by fault. */
export function clientFaultRemarks(scenario: Scenario): readonly FaultRemark[] {
  const faults = indexedFaults(scenario)
  return faults.flatMap((fault) => {
    const alone = inapplicableRemark(fault, scenario)
    const says = alone === undefined ? interactionRemarks(fault, faults.filter(sharesTargetWith(fault))) : [alone]
    return says.map((each) => ({ path: `world.faults.${fault.index}`, fault: fault.index, says: each }))
  })
}

function indexedFaults({ lab, world, variants }: Scenario): readonly IndexedFault[] {
  const switches = variants.map((variant) => new Map(variant.world?.faults))
  return world.faults.map((fault, index) => ({
    ...fault,
    index,
    end: faultHasDuration({ lab }, fault.kind) ? (fault.until ?? Number.POSITIVE_INFINITY) : fault.at,
    weight: faultPrecedence(fault),
    variants: switches.flatMap((own, variant) => ((own.get(index) ?? fault.on) ? [variant] : [])),
  }))
}

/** The other faults that are on in one variant with this one, and concern one address with it. */
const sharesTargetWith =
  (fault: IndexedFault) =>
  (other: IndexedFault): boolean =>
    other.index !== fault.index &&
    other.node === fault.node &&
    (other.address === undefined || fault.address === undefined || other.address === fault.address) &&
    other.variants.some((variant) => fault.variants.includes(variant))

/** Why a fault cannot happen, whatever the others are; undefined: it can. */
function inapplicableRemark(
  { node, address, at, kind, partition }: IndexedFault,
  { world, until, lab }: Scenario,
): string | undefined {
  const broker = world.nodes[node]
  if (!broker) return `There is no broker ${node + 1} now: the fault is kept for when there is one.`
  if (address !== undefined && address > broker.addresses) {
    const has = broker.addresses === 1 ? 'one address' : `${broker.addresses} addresses`
    return `The name of ${broker.name} has only ${has}: at address ${address} nothing happens.`
  }
  if (producerOnlyFaults.includes(kind) && lab === 'client')
    return 'It concerns records only, and nobody sends any here.'
  if (partition !== undefined && world.workload.kind === 'produce' && partition >= world.workload.partitions)
    return `There is no partition ${partition} now: the topic has ${world.workload.partitions}, counted from 0.`
  const late = lateFaultRemark(at, until)
  if (late !== undefined) return late
  if (kind === 'forget connections' && at === 0) return 'At 0 nothing is connected yet: there is nothing to forget.'
  return undefined
}

/** Who leads is not decided on the way to a broker: nothing hides that. */
const leadershipFaults: readonly FaultKind[] = ['take over', 'no leader']
const producerOnlyFaults: readonly FaultKind[] = [...leadershipFaults, 'answer error']

const formatFault = ({ index, kind }: IndexedFault): string => `fault ${index + 1} (${kind})`

/** What a fault comes to beside the others that it meets. */
function interactionRemarks(fault: IndexedFault, others: readonly IndexedFault[]): readonly string[] {
  for (const other of others.filter((each) => covers(each, fault))) {
    const why = maskingReason(fault, other)
    if (why) return [`It has no effect: ${formatFault(other)} lasts as long, and ${why}.`]
  }
  return [...sameStartRemarks(fault, others), ...overlapRemarks(fault, others)]
}

function sameStartRemarks(fault: IndexedFault, others: readonly IndexedFault[]): string[] {
  if (leadershipFaults.includes(fault.kind)) return []
  const first = others.findLast(
    ({ at, index, kind }) => at === fault.at && index < fault.index && !leadershipFaults.includes(kind),
  )
  return first ? [`It begins in the same millisecond as ${formatFault(first)}, which comes first.`] : []
}

/** True where `a` holds wherever and whenever `b` does. */
const covers = (a: IndexedFault, b: IndexedFault): boolean =>
  a.at <= b.at &&
  b.end <= a.end &&
  (a.address === undefined || a.address === b.address) &&
  b.variants.every((variant) => a.variants.includes(variant))

/** Of two faults the one that a condition names, as conditions.ts weighs them. */
const takesPrecedence = (a: IndexedFault, b: IndexedFault): boolean =>
  (a.weight - b.weight || a.at - b.at || a.index - b.index) < 0

type Direction = (typeof linkDirections)[number]

const drops = ({ kind, way }: Fault, on: Direction): boolean =>
  kind === 'black hole' || (kind === 'cut link' && (way === undefined || way === on))

/** What a fault leaves of the path or the listener, in a sentence; undefined: all of both. */
function describeBlocking(fault: Fault): string | undefined {
  const [out, back] = linkDirections.map((way) => drops(fault, way))
  if (out && back) return 'nothing passes either way'
  if (out || fault.kind === 'unreachable') return 'nothing arrives'
  if (back) return 'nothing comes back'
  if (fault.kind === 'refuse' || fault.kind === 'stop') return 'nobody listens'
  return fault.kind === 'backlog full' ? 'no connection gets in' : undefined
}

const behindListener: readonly FaultKind[] = ['backlog full', 'stall', 'mute', 'pause', 'answer error']
const oncePerCondition: readonly FaultKind[] = ['unreachable', 'refuse', 'stop', ...behindListener]

/** Why a fault that another one covers changes nothing; undefined: it may change something. */
function maskingReason(fault: IndexedFault, cover: IndexedFault): string | undefined {
  if (fault.kind === 'lose message') return lostAnyway(fault, cover) ? describeBlocking(cover) : undefined
  if (leadershipFaults.includes(fault.kind) || leadershipFaults.includes(cover.kind)) return undefined
  if (fault.kind === 'answer error' && cover.kind === 'mute') return 'no PRODUCE is answered'
  if (!takesPrecedence(cover, fault)) return undefined
  if (fault.kind === cover.kind && oncePerCondition.includes(fault.kind)) return sameKindMaskingReason(fault, cover)
  const pathOnly = !['refuse', 'stop', 'forget connections'].includes(fault.kind)
  const covered = linkDirections.every((way) => drops(cover, way))
  if (covered) return pathOnly ? describeBlocking(cover) : undefined
  const sameWay = fault.kind === 'cut link' && linkDirections.every((way) => drops(cover, way) === drops(fault, way))
  if (sameWay) return describeBlocking(cover)
  const before = drops(cover, 'to broker') || ['unreachable', 'refuse', 'stop'].includes(cover.kind)
  return before && behindListener.includes(fault.kind) ? describeBlocking(cover) : undefined
}

/** What a fault of the same kind leaves of another: a broker that is mute to less than all leaves the rest to be mute to. */
function sameKindMaskingReason(fault: IndexedFault, cover: IndexedFault): string | undefined {
  if (fault.by === cover.by && fault.error === cover.error && fault.answers === cover.answers) return 'does the same'
  if (fault.kind !== 'mute') return 'decides'
  return cover.answers === undefined ? 'nothing is answered' : undefined
}

/** True where each message of the kind is lost, or never sent, while the other fault lasts. */
function lostAnyway({ message = 'request' }: Fault, cover: Fault): boolean {
  const [out, back] = linkDirections.map((way) => drops(cover, way))
  if (message === 'SYN' || message === 'request') return out === true
  if (message === 'answer') return back === true
  return out === true || back === true || ['unreachable', 'refuse', 'stop', 'backlog full'].includes(cover.kind)
}

/** Who decides, or that both hold, while stronger faults last. */
function overlapRemarks(fault: IndexedFault, others: readonly IndexedFault[]): string[] {
  return others
    .filter((other) => takesPrecedence(other, fault) && Number.isFinite(fault.weight))
    .filter((other) => Math.max(other.at, fault.at) < Math.min(other.end, fault.end))
    .sort((a, b) => (takesPrecedence(a, b) ? -1 : 1))
    .slice(0, MAX_OVERLAP_REMARKS)
    .map((other) => `${formatOverlapInterval(fault, other)} ${describeOverlap(fault, other)}`)
}

function formatOverlapInterval(a: IndexedFault, b: IndexedFault): string {
  const from = formatPreciseDuration(Math.max(a.at, b.at))
  const to = Math.min(a.end, b.end)
  return Number.isFinite(to) ? `From ${from} to ${formatPreciseDuration(to)}` : `From ${from} on`
}

function describeOverlap(fault: IndexedFault, other: IndexedFault): string {
  const wall = describeBlocking(other)
  if (wall && isMaskedBy(fault, other)) {
    const tie =
      other.weight !== fault.weight ? '' : other.at < fault.at ? ', which began earlier,' : ', which comes first,'
    return `${formatFault(other)}${tie} decides: ${wall}.`
  }
  return fault.kind === 'slow link' && other.kind === 'slow link'
    ? `${formatFault(other)} holds too: what both slow down is slowed by their sum.`
    : `${formatFault(other)} holds too.`
}

/** True where a client does not get to see the fault while the other one lasts. */
function isMaskedBy(fault: IndexedFault, other: IndexedFault): boolean {
  if (linkDirections.some((way) => drops(fault, way) && !drops(other, way))) return false
  if (fault.kind === 'slow link') return linkDirections.some((way) => drops(other, way))
  return other.kind !== 'backlog full' || fault.kind === 'backlog full'
}
