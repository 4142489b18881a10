// Draws an edit of the page's scenario at random. Unlike gestures.ts, it also moves faults, chooses releases and adds steps.

import { comparedPairIn, prepare, usualTargetOf } from '../../../src/app/scenario/compare/comparison.ts'
import { applyEntry } from '../../../src/app/scenario/compare/entries.ts'
import { sliderRangeOf } from '../../../src/app/scenario/inputs/InputSlider.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { askForFault, closeFaultMenu, useFaultMenu } from '../../../src/app/state/faultMenu.ts'
import { appState } from '../../../src/app/state/state.ts'
import { visibleRange } from '../../../src/app/state/view/view.ts'
import { editSteps } from '../../../src/app/steps/editSteps.ts'
import { addFault, moveFault, setKafkaRelease } from '../../../src/base/scenario/edit/edit.ts'
import { updateFaults } from '../../../src/base/scenario/edit/faultGroups.ts'
import { filterUsualKinds, kindsToAdd } from '../../../src/base/scenario/faultChoices.ts'
import { isLasting, listFaultSubjects, subjectIdOf } from '../../../src/base/scenario/faultSubjects.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { drawnVariants, listBars, listEdits, listSliders, moveSlider, type UserEdit } from './gestures.ts'

type Roll = () => number
const pick = <T>(roll: Roll, list: readonly T[]): T => list[Math.floor(roll() * list.length)]
/** A user types round numbers. */
const round = (value: number): number => Number(value.toPrecision(value < 10 ? 1 : 2))
const seconds = (ms: number): string => `${ms / 1000} s`

function pickBar(roll: Roll) {
  const bar = pick(roll, listBars())
  if (!bar) return undefined
  const fault = appState().draft.scenario.world.faults[bar.faults[0]]
  return { faults: bar.faults, fault, name: `fault ${bar.faults[0] + 1} (${bar.label})` }
}

/** Returns a time in the picture, or a length that fits into it. */
function pickTime(roll: Roll, least: number, most: number): number {
  const { from, to } = visibleRange(appState())
  return Math.max(1, Math.round(round((least + roll() * (most - least)) * (to - from))))
}
const pickStart = (roll: Roll): number => Math.round(round(visibleRange(appState()).from + pickTime(roll, 0, 0.7)))

const firstEdit = (pattern: RegExp) => (roll: Roll) =>
  pick(
    roll,
    listEdits().filter(({ name }) => pattern.test(name)),
  )

function addedFault(roll: Roll): UserEdit | undefined {
  const { scenario } = appState().draft
  askForFault()
  const { request } = useFaultMenu.getState()
  closeFaultMenu()
  if (!request) return undefined
  const subject = pick(roll, listFaultSubjects(scenario))
  const at = roll() < 0.5 ? request.at : pickStart(roll)
  const kind = pick(roll, filterUsualKinds(labOf(scenario), kindsToAdd(scenario, request.site, subject, at)))
  if (!kind) return undefined
  const end = roll() < 0.4 && isLasting(scenario, { kind }) ? { until: at + pickTime(roll, 0.1, 0.7) } : {}
  return {
    name: `Add "${kind}" to ${subject.name} at ${seconds(at)}${end.until ? ` until ${seconds(end.until)}` : ''}`,
    perform: () => edit((before) => addFault(before, { kind, node: 0, ...subject.fields, at, ...end, on: true })),
  }
}

function otherNode(roll: Roll): UserEdit | undefined {
  const { scenario } = appState().draft
  const bar = pickBar(roll)
  if (bar?.faults.length !== 1) return undefined
  const others = listFaultSubjects(scenario).filter(
    ({ id, kinds }) => kinds.includes(bar.fault.kind) && id !== subjectIdOf(scenario, bar.fault),
  )
  const subject = pick(roll, others)
  if (!subject) return undefined
  const perform = () => edit((before) => updateFaults(before, bar.faults, subject.fields))
  return { name: `Move ${bar.name} to ${subject.name}`, perform }
}

function otherStart(roll: Roll): UserEdit | undefined {
  const bar = pickBar(roll)
  if (!bar) return undefined
  const at = pickStart(roll)
  const perform = () => edit((before) => bar.faults.reduce((moved, index) => moveFault(moved, index, at), before))
  return { name: `Start ${bar.name} at ${seconds(at)}`, perform }
}

function otherEnd(roll: Roll): UserEdit | undefined {
  const bar = pickBar(roll)
  if (!bar || !isLasting(appState().draft.scenario, bar.fault)) return undefined
  const isEndless = bar.fault.until !== undefined && roll() < 0.25
  const until = isEndless ? undefined : bar.fault.at + pickTime(roll, 0.05, 0.9)
  const perform = () => edit((before) => updateFaults(before, bar.faults, { until }))
  return { name: `End ${bar.name} ${until === undefined ? 'never' : `at ${seconds(until)}`}`, perform }
}

function movedSlider(roll: Roll): UserEdit | undefined {
  const { scenario } = appState().draft
  const slider = pick(roll, listSliders())
  if (!slider) return undefined
  const { input, variants } = slider
  const [least, most] = sliderRangeOf(input)
  const now = Number(input.get(scenario, variants[0]) ?? most)
  const factor = pick(roll, [0.15, 0.2, 0.33, 0.5, 0.7, 1.5, 2, 3, 5, 7])
  const target = now === 0 ? least + roll() * Math.min(most - least, 5000) : now * factor
  return moveSlider(slider, round(target))
}

function otherRelease(roll: Roll): UserEdit | undefined {
  const { scenario } = appState().draft
  const variant = pick(roll, drawnVariants())
  const { id } = pick(roll, labOf(scenario).releases)
  const perform = () => edit((before) => setKafkaRelease(before, variant, id))
  return { name: `Choose Kafka ${id} in variant ${variant + 1}`, perform }
}

/** Inserts or changes a step. It chooses one that no variant would skip. */
function otherStep(roll: Roll): UserEdit | undefined {
  const { run } = appState()
  const { steps } = run.model
  if (!steps) return undefined
  const count = steps.headingsOf(run).length
  const kept = Math.floor(roll() * (count + 1))
  const removed = kept < count && roll() < 0.4 ? 1 : 0
  const options = steps.optionsAfter(run.scenario, kept).filter((each) => !each.group && !each.refusals.some(Boolean))
  const option = pick(roll, options)
  if (!option) return undefined
  return {
    name: `${removed ? 'Change' : 'Insert'} step ${kept + 1}: ${option.description}`,
    perform: () => editSteps((scenario) => steps.withSteps(scenario, kept, removed, option.id)),
  }
}

const GESTURES: [weight: number, draw: (roll: Roll) => UserEdit | undefined][] = [
  [4, addedFault],
  [3, firstEdit(/^Change fault/)],
  [2, otherNode],
  [2, otherStart],
  [2, otherEnd],
  [4, movedSlider],
  [2, otherRelease],
  [1, firstEdit(/^Remove fault/)],
  [3, firstEdit(/^Remove step/)],
  [5, otherStep],
]
const gestures = GESTURES.flatMap(([weight, draw]) => Array.from({ length: weight }, () => draw))

/** The sizes of each system from New, and what people type into Compare there. */
const SYSTEMS = {
  failover: {
    sizes: { partitions: [1, 3, 6], consumers: [0, 0, 2], nodes: [3, 4] },
    proposals: [
      'request.timeout.ms=10000',
      'request.timeout.ms=5000',
      'acks=1\nenable.idempotence=false',
      'retries=0',
      'delivery.timeout.ms=31000',
      'broker.session.timeout.ms=6000',
      'min.insync.replicas=3',
      'librdkafka',
      'Kafka 2.8',
      'Kafka 3.9',
    ],
  },
  groups: {
    sizes: { partitions: [3, 4, 9], nodes: [2, 3, 5], timePerRecord: [1, 1, 50] },
    proposals: [
      'session.timeout.ms=10000',
      'heartbeat.interval.ms=1000',
      'group.instance.id=per-consumer',
      'group.protocol=consumer',
      'max.poll.interval.ms=30000',
      'librdkafka',
      'Kafka 2.8',
    ],
  },
  quorum: {
    sizes: { nodes: [3, 5], latency: [1, 50, 200] },
    proposals: [
      'controller.quorum.fetch.timeout.ms=5000',
      'controller.quorum.fetch.timeout.ms=1000',
      'controller.quorum.election.timeout.ms=3000',
      'Kafka 3.7',
      'Kafka 3.9',
    ],
  },
  client: {
    sizes: { nodes: [2, 3, 5], latency: [1, 100] },
    proposals: [
      'socket.connection.setup.timeout.ms=3000',
      'max.block.ms=5000',
      'reconnect.backoff.ms=1000',
      'librdkafka',
      'Kafka 2.6',
    ],
  },
}

export const NEW_LABS = Object.keys(SYSTEMS)

/** Gives a system from New other sizes, as the user does in its sentence. */
export function describeSystem(roll: Roll): string {
  const sizes = Object.entries(SYSTEMS[appState().draft.scenario.lab].sizes).map(([id, values]) => [
    id,
    pick(roll, values),
  ])
  for (const [id, value] of sizes) edit((scenario) => inputOf(scenario, id).set(scenario, [0], value))
  return sizes.map((size) => size.join('=')).join(', ')
}

function proposal(roll: Roll): UserEdit {
  const { scenario } = appState().draft
  const text = pick(roll, SYSTEMS[scenario.lab].proposals)
  const perform = () => applyEntry(text, prepare(usualTargetOf(scenario, comparedPairIn(appState()))))
  return { name: `Propose ${text.replace('\n', ' and ')}`, perform }
}

export const makeProposal = (roll: Roll): string => makeEdit(roll, [proposal])
export const addAnyFault = (roll: Roll): string => makeEdit(roll, [addedFault])

/** Makes one edit that changes the scenario, and returns its name. */
export function makeEdit(roll: Roll, choices = gestures): string {
  for (let attempt = 0; attempt < 200; attempt++) {
    const state = appState()
    const userEdit = pick(roll, choices)(roll)
    userEdit?.perform()
    if (userEdit && appState().draft.scenario !== state.draft.scenario) return userEdit.name
  }
  throw new Error('No edit changes the scenario.')
}
