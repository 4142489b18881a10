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
//   v1.knob.producer.retryBackoff=constant
//   f1.answers=API-versions  f2.partition=0  f3.error=REQUEST_TIMED_OUT  f4.idleFor=60000  oneThread=yes
//   lab=quorum  workload=quorum  start=elected  links=1-2-300,2-1-50  proposedBound=yes  n4.observer=yes
//   lab=replication  workload=replication  order=BCA  schedule=p.f+B.c+A.c+B:h0,k1.pl+A
//   f1=lose-message,1,500  f1.peer=2  f1.message=Fetch+answer  f1.toldAfter=20  f2.resumes=inbox
//
// Brokers, faults, variants, calls and displayed batches are numbered from 1. Partitions are numbered from 0, as in
// Kafka.

import type { Kernel } from '../../kafka/kernel/types.ts'
import { releaseName } from '../../kafka/releases.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { labOf } from '../../labs/index.ts'
import type { Lab } from '../../labs/lab.ts'
import type { Fault } from '../faults.ts'
import { noClientDefaults, type Scenario, type Variant, type View, type World } from '../scenario.ts'
import { type PutParam, yesNo } from './text.ts'

/** Parameters by key, in order. Empty and default values are omitted. */
export type LinkParams = ReadonlyMap<string, string>

/** The lab of a scenario without a `lab` parameter. */
export const DEFAULT_LAB = 'client'

const onOff = (on: boolean): string => (on ? 'on' : 'off')
const dashed = (words: string): string => words.replaceAll(' ', '-')

const kernelText = (kernel: Kernel): string =>
  'release' in kernel
    ? `${kernel.release}-${kernel.synRetries}-${kernel.linearTimeouts}`
    : String(kernel.giveUpAfter ?? 'never')

function putKernel(kernel: Kernel, key: string, put: PutParam): void {
  put(key, kernelText(kernel))
  if (!('release' in kernel)) return
  const { rtoMax, dataRetries, userTimeout, keepalive, wheel } = kernel
  put(`${key}.rtoMax`, rtoMax)
  put(`${key}.dataRetries`, dataRetries)
  put(`${key}.userTimeout`, userTimeout)
  put(`${key}.keepalive`, keepalive && `${keepalive.idle}-${keepalive.interval}-${keepalive.probes}`)
  put(`${key}.wheel`, wheel && `${wheel.hz}-${wheel.phase}`)
}

function putFault(fault: Fault, key: string, put: PutParam): void {
  const { peer, address, by, slower, message, nth, toldAfter, resumes, resets, answers, partition, error } = fault
  put(key, faultText(fault))
  put(`${key}.peer`, peer === undefined ? undefined : peer + 1)
  put(`${key}.address`, address)
  put(`${key}.by`, by && dashed(by))
  put(`${key}.slower`, slower)
  put(`${key}.message`, message)
  put(`${key}.nth`, nth)
  put(`${key}.toldAfter`, toldAfter)
  put(`${key}.resumes`, resumes)
  put(`${key}.resets`, resets === undefined ? undefined : yesNo(resets))
  put(`${key}.answers`, answers && dashed(answers))
  put(`${key}.partition`, partition)
  put(`${key}.error`, error)
  put(`${key}.idleFor`, fault.idleFor)
}

const faultOverrideText = ([fault, on]: readonly [number, boolean]): string => `${fault + 1}-${onOff(on)}`

const faultText = ({ kind, node, at, until, way, on }: Fault): string =>
  [dashed(kind), node + 1, until === undefined ? at : `${at}-${until}`, way && dashed(way), on ? undefined : 'off']
    .filter((part) => part !== undefined)
    .join(',')

export function linkParamsOf(scenario: Scenario): LinkParams {
  const pieces = new Map<string, string>()
  const put = (key: string, value: Value | undefined) => {
    if (value !== undefined && value !== '') pieces.set(key, String(value))
  }
  const { lab, title, seed, until, world, variants, view } = scenario
  if (lab !== DEFAULT_LAB) put('lab', lab)
  put('title', title)
  put('seed', seed)
  const own = labOf(scenario)
  if (own.world !== 'none') {
    put('until', until)
    putWorld(world, own, put)
  } else own.format.putWorkload(world.workload, put)
  put('variants', variants.length)
  variants.forEach((variant, i) => putVariant(variant, `v${i + 1}.`, put))
  put('measure', scenario.measure)
  put('preset', scenario.preset)
  scenario.vary?.forEach((text, i) => put(`vary.${i + 1}`, text))
  scenario.requirements?.forEach((text, i) => put(`require.${i + 1}`, text))
  put('steps', scenario.steps?.length)
  scenario.steps?.forEach((step, i) => {
    put(`s${i + 1}`, step.text)
    putView(step.view, (key, value) => put(`s${i + 1}.${key}`, value))
  })
  putView(view, put)
  return pieces
}

function putView(view: View | undefined, put: PutParam): void {
  put('from', view?.from)
  put('to', view?.to)
  put('playhead', view?.playhead)
  put('selected', view?.selected && `${view.selected[0] + 1},${view.selected[1]}`)
  put('axis', view?.axis)
  put('brush', view?.brush?.join(','))
  put('overlay', view?.overlay?.map((variant) => variant + 1).join(','))
  put('only', view?.only)
  put('opened', view?.opened && `${view.opened[0]},${view.opened[1] + 1}`)
  put('compared', view?.compared?.map((variant) => variant + 1).join(','))
  put('allLanes', view?.allLanes === undefined ? undefined : yesNo(view.allLanes))
  put('allMessages', view?.allMessages === undefined ? undefined : yesNo(view.allMessages))
  put('realRun', view?.realRun === undefined ? undefined : yesNo(view.realRun))
  put('tab', view?.tab)
  put('node', view?.node)
  put('hideRoutine', view?.hideRoutine === undefined ? undefined : yesNo(view.hideRoutine))
}

function putWorld(world: World, { format, world: used }: Lab, put: PutParam): void {
  put('nodes', world.nodes.length)
  world.nodes.forEach(({ name, bootstrap, addresses, membership, observer }, i) => {
    if (name !== format.freshNode(i + 1).name) put(`n${i + 1}.name`, name)
    if (!bootstrap) put(`n${i + 1}.boot`, 'no')
    if (addresses !== 1) put(`n${i + 1}.addresses`, addresses)
    put(`n${i + 1}.membership`, membership)
    if (observer) put(`n${i + 1}.observer`, 'yes')
  })
  const client = used === 'all' || !hasDefaultClientFields(world)
  if (client) putKernel(world.kernel, 'kernel', put)
  put('latency', world.latency)
  if (client) putClient(world, put)
  format.putWorkload(world.workload, put)
  put('firstBroker', world.firstBroker === undefined ? undefined : world.firstBroker + 1)
  put('faults', world.faults.length)
  world.faults.forEach((fault, i) => putFault(fault, `f${i + 1}`, put))
}

function putClient({ service, jitter, selectOvershootMs }: World, put: PutParam): void {
  put('service', service)
  put('jitter', onOff(jitter))
  put('overshoot', selectOvershootMs)
}

/** Whether the client-only fields have the values that the parser uses when they are omitted. */
const hasDefaultClientFields = ({ kernel, service, jitter, selectOvershootMs }: World): boolean =>
  JSON.stringify({ kernel, service, jitter, selectOvershootMs }) === JSON.stringify(noClientDefaults)

function putVariant({ name, kafka, knobs, config, parked, world }: Variant, at: string, put: PutParam): void {
  put(`${at}kafka`, kafka)
  if (name !== releaseName(kafka)) put(`${at}name`, name)
  for (const [knob, value] of Object.entries(knobs ?? {})) put(`${at}knob.${knob}`, value)
  for (const [key, value] of Object.values(config).flatMap(Object.entries<Value>)) put(`${at}${key}`, value)
  for (const [key, value] of Object.values(parked ?? {}).flatMap(Object.entries<Value>))
    put(`${at}parked.${key}`, value)
  if (world?.kernel) putKernel(world.kernel, `${at}kernel`, put)
  put(`${at}latency`, world?.latency)
  put(`${at}jitter`, world?.jitter === undefined ? undefined : onOff(world.jitter))
  put(`${at}seed`, world?.seed)
  put(`${at}faults`, world?.faults?.map(faultOverrideText).join(','))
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
