// Writes a scenario as readable `key=value` parameters. This format is part of codec c1 and must not change.
//
//   seed=7  until=150000  latency=1  kernel=6.5-6-4  workload=leader,2
//   nodes=3  n2.name=far  n2.boot=no  n2.addresses=2       a broker's default values are omitted
//   faults=2  f1=black-hole,1,0  f2=cut-link,3,5000-9000,to-broker,off
//   variants=2  v1.kafka=2.7  v1.request.timeout.ms=5000  v1.knob.nodeChoice=last+visited  v2.latency=200
//   from=0  to=20300  playhead=10047  selected=2,31  axis=linear
//
// Extensions use their own keys:
//
//   until=auto  measure=elections  preset=two-dead  firstBroker=1
//   kernel.wheel=250-17  kernel.keepalive=7200000-75000-9  v1.kernel.rtoMax=60000
//   n2.membership=left  f1.address=2  f1.message=SYN  f1.nth=2  f1.resets=yes  v1.faults=1-off,2-on
//   brush=100,200  overlay=1,2  only=differences  opened=partition+0,51  compared=2,4  allLanes=yes  allMessages=yes
//   vary.1=linger.ms%3D0..100  require.1=failed+%3D+0
//   steps=2  s1=The+leader+pauses  s1.playhead=2000  s1.tab=cluster
//   tab=cluster  node=broker+2  hideRoutine=yes  realRun=yes
//   lab=requests  workload=produce  partitions=3  recordsPerBatch=2  topicKnown=no  metadataLag=500
//   calls=3  c1=send,0  c1.partition=2  c1.count=10  c1.every=100  c2=flush,5000  c3=close,6000  c3.timeout=100
//   v1.knob.producer.retryBackoff=constant  v1.clients.producer=librdkafka
//   f1.answers=API-versions  f2.partition=0  f3.error=REQUEST_TIMED_OUT  f4.idleFor=60000  oneThread=yes
//   lab=quorum  workload=quorum  start=elected  links=1-2-300,2-1-50  proposedBound=yes  n4.observer=yes
//   lab=replication  workload=replication  order=BCA  schedule=p.f+B.c+A.c+B:h0,k1.pl+A
//   f1=lose-message,1,500  f1.peer=2  f1.message=Fetch+answer  f1.toldAfter=20  f2.resumes=inbox
//
// Brokers, faults, variants, calls and displayed batches are numbered from 1. Partitions are numbered from 0, as in
// Kafka.

import type { Value } from '../../kafka/settings/types.ts'
import { optionalFields } from '../declared/optional.ts'
import { latencyField, networkFields, optionalClientFields, overrideFields } from '../declared/world.ts'
import { faultFieldsOf } from '../faultFields.ts'
import type { Fault } from '../faults.ts'
import { type FieldSet, putField } from '../fields/field.ts'
import { putFields, withoutFields } from '../fields/fieldSet.ts'
import { withDashes } from '../fields/scalars.ts'
import type { Lab } from '../lab.ts'
import { labOf } from '../labs.ts'
import { noClientDefaults, type Scenario, type Variant, type World } from '../scenario.ts'
import { automaticNameOf } from '../variantClients.ts'
import type { PutParam } from './text.ts'

/** Parameters by key, in order. Empty and default values are omitted. */
export type LinkParams = ReadonlyMap<string, string>

/** The lab of a scenario without a `lab` parameter. */
export const DEFAULT_LAB = 'client'

/** The fields of a fault that have parameters of their own. The others share one: `f2=cut-link,3,5000-9000,to-broker,off`. */
export const faultParamsOf = (lab: Lab, kind?: string): FieldSet =>
  withoutFields(faultFieldsOf(lab, kind), ['kind', 'node', 'at', 'until', 'way', 'on'])

const faultText = ({ kind, node, at, until, way, on }: Fault): string =>
  withDashes.toText(
    [kind, node + 1, until === undefined ? at : `${at}-${until}`, way ?? [], on ? [] : 'off'].flat().join(),
  )

export function linkParamsOf(scenario: Scenario): LinkParams {
  const pieces = new Map<string, string>()
  const put = (key: string, value: Value | undefined) => {
    if (value !== undefined && value !== '') pieces.set(key, String(value))
  }
  const { lab, title, seed, until, world, variants } = scenario
  if (lab !== DEFAULT_LAB) put('lab', lab)
  put('title', title)
  put('seed', seed)
  const own = labOf(scenario)
  if (own.world !== 'none') {
    put('until', until)
    putWorld(world, own, put)
  } else putField(own.workload, world.workload, 'workload', put)
  put('variants', variants.length)
  variants.forEach((variant, i) => putVariant(variant, automaticNameOf(variant, scenario), `v${i + 1}.`, put))
  put('measure', scenario.measure)
  putFields(optionalFields, scenario, '', put)
  return pieces
}

function putWorld(world: World, lab: Lab, put: PutParam): void {
  const network = lab.world === 'all' || !hasDefaultClientFields(world) ? networkFields : { latency: latencyField }
  putFields({ nodes: lab.nodes, ...network, workload: lab.workload, ...optionalClientFields }, world, '', put)
  put('faults', world.faults.length)
  world.faults.forEach((fault, i) => {
    put(`f${i + 1}`, faultText(fault))
    putFields(faultParamsOf(lab, fault.kind), fault, `f${i + 1}.`, put)
  })
}

/** Whether the client-only fields have the values that the parser uses when they are omitted. */
const hasDefaultClientFields = ({ kernel, service, jitter, selectOvershootMs }: World): boolean =>
  JSON.stringify({ kernel, service, jitter, selectOvershootMs }) === JSON.stringify(noClientDefaults)

function putVariant(
  { name, proposal, kafka, clients, knobs, config, parked, world }: Variant,
  usualName: string,
  at: string,
  put: PutParam,
): void {
  put(`${at}kafka`, kafka)
  if (name !== usualName) put(`${at}name`, name)
  if (proposal) put(`${at}proposal`, 'true')
  for (const [role, client] of Object.entries(clients ?? {})) put(`${at}clients.${role}`, client)
  for (const [knob, value] of Object.entries(knobs ?? {})) put(`${at}knob.${knob}`, value)
  for (const [key, value] of Object.values(config).flatMap(Object.entries<Value>)) put(`${at}${key}`, value)
  for (const [key, value] of Object.values(parked ?? {}).flatMap(Object.entries<Value>))
    put(`${at}parked.${key}`, value)
  putFields(overrideFields, world ?? {}, at, put)
}

/** The parameters that were added or changed relative to `from`. Removed parameters get an empty value. */
export function diffParams(pieces: LinkParams, from: LinkParams): LinkParams {
  const changed = [...pieces].filter(([key, value]) => from.get(key) !== value)
  const gone = [...from.keys()].filter((key) => !pieces.has(key) && isWithinCount(key, pieces))
  return new Map([...changed, ...gone.map((key) => [key, ''] as const)])
}

/** Applies a result of `diffParams`. */
export function mergeParams(pieces: LinkParams, change: LinkParams): LinkParams {
  const all = new Map([...pieces, ...change])
  return new Map([...all].filter(([key, value]) => value !== '' && (change.has(key) || isWithinCount(key, all))))
}

const counters: { readonly [letter: string]: string } = { n: 'nodes', f: 'faults', v: 'variants', c: 'calls' }

/**
 * False for a key of a broker, fault, variant or call whose number exceeds their count. Such keys are removed
 * implicitly.
 */
function isWithinCount(key: string, pieces: LinkParams): boolean {
  const [, letter = '', n] = /^([nfvc])(\d+)(?:\.|$)/.exec(key) ?? []
  const counter = counters[letter]
  return counter === undefined || Number(n) <= Number(pieces.get(counter))
}
