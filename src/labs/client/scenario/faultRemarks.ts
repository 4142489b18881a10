// Remarks on faults that have no effect or are overridden by another fault. They are not errors: the faults are kept
// and run.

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
import { brokerFaults } from '../../shared/client/faults.ts'

/** A fault with its index, end, precedence and the variants in which it is enabled. */
type IndexedFault = Fault & {
  readonly index: number
  readonly end: number
  readonly weight: number
  readonly variants: readonly number[]
}

/** The maximum number of overlaps reported per fault. */
const MAX_OVERLAP_REMARKS = 3

/** The remarks on all faults of a scenario. */
export function clientFaultRemarks(scenario: Scenario): readonly FaultRemark[] {
  const faults = indexedFaults(scenario)
  return faults.flatMap((fault) => {
    const alone = inapplicableRemark(fault, scenario)
    const remarks = alone ? [alone] : interactionRemarks(fault, faults.filter(sharesTargetWith(fault)))
    return remarks.map((each) => ({ fault: fault.index, ...each }))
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

/** Matches other faults that affect the same address and are enabled in a common variant. */
const sharesTargetWith =
  (fault: IndexedFault) =>
  (other: IndexedFault): boolean =>
    other.index !== fault.index &&
    other.node === fault.node &&
    (other.address === undefined || fault.address === undefined || other.address === fault.address) &&
    other.variants.some((variant) => fault.variants.includes(variant))

/** Explains why a fault cannot occur, regardless of other faults. Undefined if it can. */
function inapplicableRemark(fault: IndexedFault, { world, lab, ...scenario }: Scenario): RemarkText | undefined {
  const { node, address, at, kind, partition } = fault
  const { nodes, workload } = world
  const broker = nodes[node]
  if (!broker) return noTarget(`broker ${node + 1}`, formatCount(nodes.length, 'broker'))
  if (address !== undefined && address > broker.addresses)
    return noTarget(`address ${address}`, `${formatCount(broker.addresses, 'address', 'addresses')} for ${broker.name}`)
  if (kind === 'no coordinator' && !(workload.kind === 'consumer' && workload.calls))
    return noEffect('only a consumer with a list of calls needs a coordinator', 'Use such a workload.')
  if (kind === 'wrong address' && workload.kind === 'send')
    return noEffect(
      'this run ends with the first metadata, before the client uses the address',
      'Use the Requests lab.',
    )
  if (producerOnlyFaults.includes(kind) && lab === 'client')
    return noEffect('it affects only records, and this scenario sends none', 'Use the Requests lab.')
  if (partition !== undefined && workload.kind === 'produce' && partition >= workload.partitions)
    return noTarget(`partition ${partition}`, `${formatCount(workload.partitions, 'partition')}, numbered from 0`)
  if (kind === 'forget connections' && at === 0) return noEffect('no connection exists at 0 s', 'Start it later.')
  return lateFaultRemark(at, endOf(scenario))
}

/** Topics, groups and leadership do not depend on the network path, so no other fault masks these. */
const leadershipFaults: readonly string[] = ['take over', 'no leader', 'no topic', 'no coordinator']
const producerOnlyFaults: readonly string[] = [...leadershipFaults, 'answer error']

const formatFault = ({ index, kind }: IndexedFault): string =>
  `fault ${index + 1} (${brokerFaults[kind as ClientFaultKind].label})`

/** Describes how a fault interacts with the others on the same address. */
function interactionRemarks(fault: IndexedFault, others: readonly IndexedFault[]): readonly RemarkText[] {
  for (const other of others.filter((each) => covers(each, fault))) {
    const why = maskingReason(fault, other)
    if (why) return [noEffect(`it is covered by ${formatFault(other)}, which ${why}`, 'Move or remove one of them.')]
  }
  return [...sameStartRemarks(fault, others), ...overlapRemarks(fault, others)].map((text) => ({ text }))
}

function sameStartRemarks(fault: IndexedFault, others: readonly IndexedFault[]): string[] {
  if (leadershipFaults.includes(fault.kind)) return []
  const first = others.findLast(
    ({ at, index, kind }) => at === fault.at && index < fault.index && !leadershipFaults.includes(kind),
  )
  return first ? [`This fault starts in the same millisecond as ${formatFault(first)}, which is applied first.`] : []
}

/** Whether `a` is active wherever and whenever `b` is. */
const covers = (a: IndexedFault, b: IndexedFault): boolean =>
  a.at <= b.at &&
  b.end <= a.end &&
  (a.address === undefined || a.address === b.address) &&
  b.variants.every((variant) => a.variants.includes(variant))

/** Describes how a fault blocks the path or the listener. Undefined if it blocks neither. */
function describeBlocking(fault: Fault): string | undefined {
  const [out, back] = linkDirections.map((way) => drops(fault, way))
  if (out && back) return 'blocks both directions'
  if (out || fault.kind === 'unreachable') return 'blocks packets to the broker'
  if (back) return 'blocks packets from the broker'
  if (refuses(fault)) return 'closes the port'
  return fault.kind === 'backlog full' ? 'blocks new connections' : undefined
}

const behindListener: readonly string[] = ['backlog full', 'stall', 'tls mismatch', 'mute', 'pause', 'answer error']
const oncePerCondition: readonly string[] = ['unreachable', 'refuse', 'stop', ...behindListener]

/** Explains why `cover` masks the fault completely. Undefined if the fault may still have an effect. */
function maskingReason(fault: IndexedFault, cover: IndexedFault): string | undefined {
  if (fault.kind === 'lose message') return lostAnyway(fault, cover) ? describeBlocking(cover) : undefined
  if (leadershipFaults.includes(fault.kind) || leadershipFaults.includes(cover.kind)) return undefined
  if (fault.kind === 'answer error' && cover.kind === 'mute') return 'prevents responses to PRODUCE'
  if (!takesPrecedence(cover, fault)) return undefined
  if (fault.kind === cover.kind && oncePerCondition.includes(fault.kind)) return sameKindMaskingReason(fault, cover)
  const pathOnly = !refuses(fault) && fault.kind !== 'forget connections'
  const covered = linkDirections.every((way) => drops(cover, way))
  if (covered) return pathOnly ? describeBlocking(cover) : undefined
  const sameWay = fault.kind === 'cut link' && linkDirections.every((way) => drops(cover, way) === drops(fault, way))
  if (sameWay) return describeBlocking(cover)
  const before = drops(cover, 'to broker') || cover.kind === 'unreachable' || refuses(cover)
  return before && behindListener.includes(fault.kind) ? describeBlocking(cover) : undefined
}

/**
 * Explains why a fault of the same kind masks this one. A `mute` fault limited to some requests does not mask a
 * different `mute` fault.
 */
function sameKindMaskingReason(fault: IndexedFault, cover: IndexedFault): string | undefined {
  if (fault.by === cover.by && fault.error === cover.error && fault.answers === cover.answers) return 'does the same'
  if (fault.kind !== 'mute') return 'takes precedence'
  return cover.answers === undefined ? 'prevents all responses' : undefined
}

/** Whether every message of this kind is dropped or never sent while `cover` is active. */
function lostAnyway({ message = 'request' }: Fault, cover: Fault): boolean {
  const [out, back] = linkDirections.map((way) => drops(cover, way))
  if (message === 'SYN' || message === 'request') return out === true
  if (message === 'answer') return back === true
  return out === true || back === true || ['unreachable', 'refuse', 'stop', 'backlog full'].includes(cover.kind)
}

/** For each overlap with a fault of higher precedence, reports whether that fault overrides this one or both apply. */
function overlapRemarks(fault: IndexedFault, others: readonly IndexedFault[]): string[] {
  return others
    .filter((other) => takesPrecedence(other, fault) && Number.isFinite(fault.weight))
    .filter((other) => Math.max(other.at, fault.at) < Math.min(other.end, fault.end))
    .sort((a, b) => (takesPrecedence(a, b) ? -1 : 1))
    .slice(0, MAX_OVERLAP_REMARKS)
    .map((other) => `${formatOverlapInterval(fault, other)}, ${describeOverlap(fault, other)}`)
}

function formatOverlapInterval(a: IndexedFault, b: IndexedFault): string {
  const from = formatPreciseDuration(Math.max(a.at, b.at))
  const to = Math.min(a.end, b.end)
  return Number.isFinite(to) ? `From ${from} to ${formatPreciseDuration(to)}` : `From ${from} on`
}

function describeOverlap(fault: IndexedFault, other: IndexedFault): string {
  const effect = describeBlocking(other)
  if (effect && isMaskedBy(fault, other)) {
    const tie =
      other.weight !== fault.weight
        ? ''
        : other.at < fault.at
          ? ' because it starts earlier'
          : ' because it is listed first'
    return `${formatFault(other)} takes precedence${tie}. It ${effect}.`
  }
  return fault.kind === 'slow link' && other.kind === 'slow link'
    ? `${formatFault(other)} also applies. Delays in the same direction add up.`
    : `${formatFault(other)} also applies.`
}

/** Whether `other`, while it is active, hides the fault from the client. */
function isMaskedBy(fault: IndexedFault, other: IndexedFault): boolean {
  if (linkDirections.some((way) => drops(fault, way) && !drops(other, way))) return false
  if (fault.kind === 'slow link') return linkDirections.some((way) => drops(other, way))
  return other.kind !== 'backlog full' || fault.kind === 'backlog full'
}
