// The state machine on a client's card, and the moment at which Cluster compares two of them. Times are in ms.

import { describe, expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { machineStepOf } from '../../../src/analysis/present/machineStep.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { contrastMomentOf } from '../../../src/analysis/results/story/contrastMoment.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { eventsOfKind, subjectAt, subjectOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { stateNameFor } from '../../../src/base/kafka/vocabulary.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { allPresets, isLive } from '../../../src/base/scenario/findPreset.ts'
import { describeNode } from '../../../src/drawing/cluster/describe.ts'
import { drawCluster } from '../../../src/drawing/cluster/picture.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { longest } from '../../../src/drawing/cluster/words.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { brokerFaults } from '../../../src/labs/shared/client/faults.ts'
import { stateSince } from '../../../src/labs/shared/client/results/tlsHandshake.ts'
import { STATE } from '../../../src/simulation/client/trace/events.ts'
import { CLOSED } from '../../../src/simulation/client/trace/producerEvents.ts'
import { caseOf, clusterIn } from '../../support/cardLaws.ts'
import { flawsOf } from '../../support/cardPictures.ts'
import { scenarioWith } from '../../support/client/librdkafkaCases.ts'
import { latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

const presets = allPresets().filter(({ scenario }) => ['client', 'requests'].includes(scenario.lab))
const kinds = Object.keys(brokerFaults).filter((kind) => !kind.endsWith(' idle'))
const palette = palettes.light

/** Returns the state that is drawn as the current one, and the arrow that stands out. */
function drawnIn(state) {
  const { shapes } = drawCluster(state, { width: 480, palette })
  const boxes = shapes.filter(({ key, tag }) => tag === 'rect' && key.includes('machine state'))
  const names = boxes.map(({ key }) => key.split(' ').at(-1))
  const current = names.filter((_, n) => boxes[n].attributes.stroke === palette.ink)
  const arrow = shapes.find(({ key, attributes }) => key.includes('machine arrow') && attributes['stroke-width'] > 1)
  const [from, to] = (arrow?.key.split(' ').slice(-2) ?? []).map((index) => names[index])
  return { names, current, from, to, color: arrow?.attributes.stroke }
}

/** Returns the states that the trace has for the connections to a broker. A client can have 2, or a consumer 3. */
function statesInTrace(trace, broker, at) {
  const events = eventsOfKind(trace, STATE).filter(
    (event) => timeOf(trace, event) <= at && subjectAt(trace, event).name === broker,
  )
  const latest = new Map(events.map((event) => [subjectOf(trace, event), stateSince(trace, event, at)]))
  const states = latest.size > 0 ? [...latest.values()] : ['ABSENT']
  return states.map((state) => stateNameFor(trace, state.replace(/ABSENT|AUTHENTICATION_FAILED/, 'DISCONNECTED')))
}

function expectStateOfTrace(trace, state) {
  const { at, nodes } = state
  const { heading, rows } = nodes[0].card.sections[1]
  const broker = longest(heading).split('connection to ')[1]
  const { current, from, color } = drawnIn(state)
  const where = `${describeNode(nodes[0], at)} at ${at} ms`
  if (eventsOfKind(trace, CLOSED).some((event) => timeOf(trace, event) <= at)) return expect(current, where).toEqual([])
  expect(current, where).toHaveLength(1)
  expect(statesInTrace(trace, broker, at), where).toContain(current[0])
  for (const { running } of rows) expect([undefined, broker], where).toContain(running?.peer)
  if (color) expect(color === palette.fail ? statesInTrace(trace, broker, at - 1) : current, where).toContain(from)
}

const withLibrdkafka = (id, lab, workload) => ({ id, scenario: scenarioWith(lab, 1, 60_000, { workload }) })
const stalledWorld = { faults: [{ kind: 'stall', node: 0 }], workload: { kind: 'leader', node: 0 } }
const ofLibrdkafka = [
  withLibrdkafka('librdkafka connects', 'client', { kind: 'send' }),
  withLibrdkafka('librdkafka sends', 'requests', latestScenario('break-producer').world.workload),
  { id: 'librdkafka stalls', scenario: scenarioWith('client', 1, 60_000, stalledWorld) },
]

test('librdkafka has its own states', () =>
  expect(drawnIn(createClusterStateReader(clusterIn(ofLibrdkafka[0].scenario))(0, {})).names).toEqual([
    'DOWN',
    'CONNECT',
    'APIVERSION_QUERY',
    'UP',
  ]))

describe.each([...sampledInputs(presets), ...ofLibrdkafka])('$id', ({ id, scenario }) => {
  test('with any faults, the state that is drawn is that of the trace, and nothing overlaps', () => {
    for (const each of arrayOf(sampledRuns(2), (n) => caseOf(scenario, id, n, { kinds }))) {
      const [trace, stateAt] = [runOf(each.scenario).traces[0], createClusterStateReader(each.cluster)]
      const changes = eventsOfKind(trace, STATE)
        .slice(0, 20)
        .map((event) => timeOf(trace, event))
      const states = [...new Set([...changes, ...each.instants.filter((_, n) => n % 3 === 0)])].map((at) =>
        stateAt(at + STILL_CURSOR_OFFSET_MS, {}),
      )
      for (const state of states) expectStateOfTrace(trace, state)
      const flaws = states.filter((_, n) => n % 8 === 0).flatMap((state) => flawsOf([state, state]))
      expect([...new Set(flaws)]).toEqual([])
    }
  })

  test('the two sides differ at the moment at which Cluster opens', () => {
    const run = withLanes(runOf(scenario))
    const compared = comparedOf(run)
    if (compared[1] === undefined || isLive(scenario)) return
    const at = contrastMomentOf(run, compared) ?? snapshotOf(run, { url: undefined, date: '' }).cursor
    const [first, second] = compared.map((variant) =>
      createClusterStateReader(clusterIn(scenario, variant))(at, {}).nodes.map((node) => describeNode(node, at)),
    )
    expect(first, `at ${at} ms`).not.toEqual(second)
  })
})

test.each([
  ['offline-servers', 18_000, 'CONNECTING', 4, 'No connection timeout in this release', 'setup timeout'],
  ['unanswered-request', 26_000, 'CONNECTED', 3, 'No request timeout in this release', 'request timeout'],
])('%s opens near %i ms, where the releases differ in the arrow out of %s', (id, near, from, count, lack, timeout) => {
  const scenario = latestScenario(id)
  const run = withLanes(runOf(scenario))
  const at = contrastMomentOf(run, comparedOf(run))
  expect(Math.abs(at - near)).toBeLessThan(200)
  const states = comparedOf(run).map((variant) => createClusterStateReader(clusterIn(scenario, variant))(at, {}))
  expect(states.map(drawnIn)).toMatchObject(
    [palette.kernel, palette.config].map((color) => ({ from, to: 'DISCONNECTED', color, names: { length: count } })),
  )
  expect(describeNode(states[0].nodes[0], at)).toContain(lack)
  expect(machineStepOf(run, comparedOf(run)).text).toMatch(
    new RegExp(`leaves ${from} after the kernel timeout .* ${timeout} `),
  )
})

test.each(['0.8.2', '0.10.0', '0.10.2', '4.4'])(
  'librdkafka’s machine has all its states with brokers of %s',
  (kafka) => {
    const world = { nodes: 1, faults: [{ kind: 'pause', node: 0, at: 0, until: 48_000 }] }
    const variants = [{ kafka, client: 'librdkafka', config: { 'message.timeout.ms': 30_000 } }]
    const { model, scenario, traces } = runOf(fromValue({ lab: 'client', world, variants }).scenario)
    const [{ diagram, steps }] = model.machines(traces[0], scenario, 0)
    expect(steps.length).toBeGreaterThan(2)
    expect(Object.keys(diagram)).toEqual(expect.arrayContaining(steps.map(({ state }) => state)))
  },
)
