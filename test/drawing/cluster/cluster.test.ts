import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { detailsOf } from '../../../src/app/cluster/details.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { addFault, setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { endFaults } from '../../../src/base/scenario/edit/faultGroups.ts'
import { faultsInForce, listFaultSubjects } from '../../../src/base/scenario/faultSubjects.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { labOf, partOf } from '../../../src/base/scenario/labs.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { buildCluster } from '../../../src/drawing/cluster/build.ts'
import { describeNode } from '../../../src/drawing/cluster/describe.ts'
import { fitStage } from '../../../src/drawing/cluster/fit.ts'
import { advance, scheduleOf } from '../../../src/drawing/cluster/pace.ts'
import { drawCluster } from '../../../src/drawing/cluster/picture.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { longest } from '../../../src/drawing/cluster/words.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { flawsOf } from '../../support/cardPictures.ts'
import { presetScenario, runOf } from '../../support/run.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

function clusterOf(scenario, variant = 0) {
  const run = runOf(scenario)
  const trace = run.traces[variant]
  const { builder } = partOf(scenario.lab, 'engine').lanes(trace, run.model.compile(scenario, variant))
  const cluster = buildCluster(run, variant, buildLanes(builder))
  const read = createClusterStateReader(cluster)
  return { run, trace, cluster, stateAt: (at, choice = {}) => read(at + STILL_CURSOR_OFFSET_MS, choice) }
}

const preset = (id) => allPresets().find((each) => each.id === id).scenario
const blank = (lab, until = 20_000) => ({ ...labOf({ lab }).blank, until })
const statesOf = ({ nodes }) =>
  Object.fromEntries(nodes.map(({ node, card }) => [node.name, longest(card.fault ?? card.status)]))
const nodeIn = ({ nodes }, name) => nodes.find(({ node }) => node.name === name)

/** The scenario after an action, as a link or file would store it. */
function act(scenario, actions, label) {
  const action = actions.find((each) => each.label === label)
  return parse(JSON.stringify(action.apply(scenario)))
}

function breakAt(scenario, site, kind, at) {
  const { fields, kinds } = listFaultSubjects(scenario).find(({ id }) => id === site.subjects[0])
  expect(kinds).toContain(kind)
  return addFault(scenario, { kind, node: 0, ...fields, ...site.link, at, on: true })
}

describe.each(sampledInputs(allPresets()))('$id', ({ scenario }) => {
  const variants = () => scenario.variants.map((_, variant) => clusterOf(scenario, variant))

  test('the picture is well-formed', () => {
    for (const { trace, cluster, stateAt } of variants()) {
      const names = cluster.nodes.map(({ name }) => name)
      expect(cluster.messages.filter(({ from, to }) => !names.includes(from) || !names.includes(to))).toEqual([])
      for (const share of [0, 0.1, 0.5, 1]) {
        const { shapes } = drawCluster(stateAt(share * trace.until), { width: 340, palette: palettes.light })
        expect(
          JSON.stringify(
            shapes
              .map(({ attributes, text, label }) => [attributes, text, label ?? ''])
              .map((each) => each.filter(Boolean)),
          ),
        ).not.toMatch(/NaN|null|undefined/)
        expect(new Set(shapes.map(({ key }) => key)).size).toBe(shapes.length)
      }
    }
  })
})

describe('a client that tries a broker that drops all packets', () => {
  const { stateAt } = clusterOf(preset('two-dead-of-three'), 1)

  test('shows its wait and the lost SYN, and emphasizes the timeout that expires next', () => {
    const state = stateAt(5000)
    expect(statesOf(state)).toMatchObject({ 'broker 1': 'offline', 'broker 3': '' })
    expect(describeNode(state.nodes[0], 5000)).toMatch(
      /waits for metadata.*CONNECTING.*5\.0 s left.*Linux gives up.*126 s left/,
    )
    expect(state.links).toMatchObject([{ tone: 'failed', messages: [{ message: { isLost: true } }] }])
    expect(state.nodes.flatMap(({ strong }) => strong)).toMatchObject([{ id: 'setup', deadline: 10_000 }])
  })

  test('emphasizes the timers that a lesson chooses', () =>
    expect(stateAt(5000, { timers: ['syn-retries'] }).nodes[0].strong).toMatchObject([{ deadline: 131_000 }]))

  test('shows a SYN as lost only when it has failed to arrive', () =>
    expect([5000, 5100].map((at) => stateAt(at).links[0].messages[0].isLost)).toEqual([false, true]))

  test.each([
    [1110, 2],
    [720, 2],
    [390, 1],
  ])('a stage of %i px shows %i of 2 variants', (width, columns) =>
    expect(fitStage({ width, height: 420, head: 46, maxScale: 1 }, [stateAt(0), stateAt(0)]).columns).toBe(columns),
  )

  test('has its state machine on the card, and no second one', () => {
    const { nodes, machine } = stateAt(15_000, { machine: {} })
    expect([nodes[0].machine.state, machine]).toEqual(['READY', undefined])
  })
})

test('a quorum has a state machine only on request', () => {
  const { stateAt } = clusterOf(preset('break-quorum'))
  expect(stateAt(1000).machine).toBeUndefined()
  expect(stateAt(1000, { machine: { node: 'controller 2' } }).machine.title).toBe('controller 2')
})

test.each(['break-producer', 'break-quorum', 'break-cluster', 'break-group'])(
  '%s emphasizes no timer while it is healthy',
  (id) => {
    const { stateAt } = clusterOf({ ...preset(id), until: 40_000 }, preset(id).variants.length - 1)
    for (let at = 10_000; at < 40_000; at += 370) expect(stateAt(at).nodes.flatMap(({ strong }) => strong)).toEqual([])
  },
)

const textsOf = (state, width = 1000) =>
  drawCluster(state, { width, palette: palettes.light }).shapes.flatMap(({ text }) => text || [])

test('replicas show their logs and high watermarks', () => {
  const state = clusterOf(presetScenario('unclean-election'), 2).stateAt(6000)
  expect(state.nodes.slice(2).map((node) => describeNode(node, 6000))).toEqual(
    [
      /down.*log m0, high watermark 1/,
      /leader.*log m1, high watermark 1/,
      /out of sync.*empty log, high watermark 0/,
    ].map((each) => expect.stringMatching(each)),
  )
  expect(textsOf(state)).toEqual(expect.arrayContaining(['high watermark 1', 'high watermark 0']))
})

describe('a zone that fails', () => {
  const scenario = preset('zone-fails')
  const at = scenario.world.faults[0].at + 9000

  test('has red brokers, and the controller emphasizes the session of one', () => {
    const state = clusterOf(scenario).stateAt(at)
    expect(state.nodes.filter(({ card }) => card.fault).map(({ node }) => node.note)).toEqual(['Zone A', 'Zone A'])
    expect(nodeIn(state, 'controller').strong).toMatchObject([
      { id: 'broker-session', peer: expect.stringMatching(/broker [14]$/) },
    ])
  })

  test('has 1 card for most of 60 brokers, and the menus can break each broker and zone', () => {
    const { run, stateAt } = clusterOf(setNodeCount(scenario, 60))
    const state = stateAt(at)
    expect(textsOf(state).filter((text) => /^\d\d more brokers$/.test(text))).toHaveLength(1)
    expect(flawsOf([state])).toEqual([])
    const offered = state.nodes.flatMap((node) => detailsOf(run, 0, { node }, at).site?.subjects ?? [])
    expect(
      listFaultSubjects(run.scenario).filter(({ id }) => /^(broker|zone) /i.test(id) && !offered.includes(id)),
    ).toEqual([])
  })
})

test('a large group keeps the consumer with the fault, and has 1 card for most others', () => {
  const scenario = setNodeCount(preset('consumer-crash'), 20)
  const [fault] = scenario.world.faults
  const moved = { ...scenario, world: { ...scenario.world, faults: [{ ...fault, node: 16 }] } }
  expect(statesOf(clusterOf(moved).stateAt(12_000))).toMatchObject({
    'consumer 17': 'killed',
    '17 more consumers': expect.any(String),
  })
})

test('routine fetches can be hidden', () => {
  const { cluster, stateAt } = clusterOf(blank('quorum', 3000))
  const { sentAt } = cluster.messages.findLast(({ api, kind }) => api === 'Fetch' && kind === 'request')
  const fetches = (choice) =>
    stateAt(sentAt, choice)
      .links.flatMap(({ messages }) => messages)
      .filter(({ message }) => message.api === 'Fetch')
  expect(fetches({})).not.toEqual([])
  expect(fetches({ hideRoutine: true })).toEqual([])
})

describe('edits in the picture', () => {
  test.each([
    ['client', 'broker 1', 'stop', 'killed'],
    ['requests', 'broker 1', 'pause', 'frozen'],
    ['quorum', 'controller 1', 'stop', 'killed'],
    ['quorum', 'controller 2', 'pause', 'Follower, frozen'],
    ['groups', 'consumer 2', 'crash', 'killed'],
    ['groups', 'coordinator', 'move coordinator', 'moves to another broker'],
  ])('%s: %s, %s, and its repair', (lab, name, kind, state) => {
    const { site } = clusterOf(blank(lab)).cluster.nodes.find((node) => node.name === name)
    const broken = breakAt(blank(lab), site, kind, 2000)
    const repairAt = (at) => endFaults(broken, faultsInForce(broken, site, at), at)
    const restored = repairAt(4000)
    const { stateAt } = clusterOf(restored)
    expect([1999, 2001, 3999, 9000].map((at) => statesOf(stateAt(at))[name] === state)).toEqual([
      false,
      true,
      true,
      false,
    ])
    expect(repairAt(2000).world.faults).toEqual([])
  })

  test('a cut affects only its link', () => {
    const scenario = blank('quorum')
    const { links } = clusterOf(scenario).cluster
    const cut = breakAt(scenario, links[1].site, 'cut link', 1000)
    expect(links.map(({ site }) => faultsInForce(cut, site, 1001))).toEqual([[], [0], []])
    expect(
      clusterOf(cut)
        .stateAt(1001)
        .links.map(({ state }) => state),
    ).toEqual(['working', 'cut', 'working'])
  })

  test('a fault 1 ms later leaves the events of an instant as they were shown', () => {
    const scenario = { ...blank('client'), world: { ...blank('client').world, firstBroker: 0 } }
    const { cluster, stateAt } = clusterOf(scenario)
    const dark = clusterOf(breakAt(scenario, cluster.nodes[1].site, 'black hole', 3))
    const connectionAt = (read, at) => read(at).nodes[0].machine.state
    expect(connectionAt(dark.stateAt, 100)).toBe(connectionAt(stateAt, 2))
  })

  test('of several requests, the timer is that of the oldest, and is seen to expire', () => {
    const { scenario } = allPresets().find(({ link }) => link === 'break-send')
    const broken = breakAt(scenario, clusterOf(scenario, 1).cluster.nodes[1].site, 'black hole', 4000)
    const { stateAt } = clusterOf(broken, 1)
    const deadlineAt = (at) =>
      stateAt(at, { timers: ['request'] }).nodes[0].strong.find(({ id }) => id === 'request').deadline
    const deadline = deadlineAt(8400)
    expect([18_500, deadline - 1, deadline].map(deadlineAt)).toEqual([deadline, deadline, deadline])
  })

  test('a lost request has the timer of its retransmission', () => {
    const scenario = blank('client')
    const request = clusterOf(scenario).cluster.messages.find(({ api }) => api === 'Metadata')
    const { nodes } = clusterOf(request.lose().apply(scenario)).stateAt(100, { timers: ['retransmission'] })
    expect(nodes[0].strong).toContainEqual(expect.objectContaining({ node: 'client', owner: 'kernel' }))
  })

  test('a crash becomes the step after the cursor', () => {
    const scenario = presetScenario('unclean-election')
    const crashed = act(scenario, clusterOf(scenario).cluster.nodes[3].actionsAt(1000), 'Crash')
    expect(crashed.world.workload.schedule).toBe(scenario.world.workload.schedule.replace('p; ', 'p; c B; '))
  })

  test.each([
    [limits.steps - 1, true],
    [limits.steps, false],
  ])('a schedule of %i steps has room for another: %s', (count, hasRoom) => {
    const scenario = setReplication(blank('replication'), { schedule: Array(count).fill('f B').join('; ') })
    const { nodes } = clusterOf(scenario).cluster
    expect(nodes.some((node) => node.actionsAt?.(1000).length > 0)).toBe(hasRoom)
  })

  test.each([
    ['client', blank('client')],
    ['requests', blank('requests')],
    ['quorum', blank('quorum', 3000)],
    ['replication', preset('kafka-1555-case-1')],
  ])('%s: the message that is chosen is the first that is lost', (_, scenario) => {
    const { messages } = clusterOf(scenario).cluster
    const property = fc.property(
      fc.constantFrom(...messages.filter(({ lose }) => lose)),
      ({ lose, from, to, sentAt }) => {
        const edited = parse(JSON.stringify(lose().apply(scenario)))
        const [lost] = clusterOf(edited)
          .cluster.messages.filter(({ isLost }) => isLost)
          .sort((a, b) => a.sentAt - b.sentAt)
        // A step loses the response of its fetch.
        if (scenario.lab === 'replication') expect(Math.abs(lost.sentAt - sentAt)).toBeLessThan(500)
        else expect(lost).toMatchObject({ from, to, sentAt })
      },
    )
    fc.assert(property, { numRuns: sampledRuns(25) })
  })
})

test('a run of minutes with a latency of 1 ms plays in about 20 s, and each message is seen', () => {
  const { cluster, trace } = clusterOf(preset('two-dead-of-three'))
  const schedule = scheduleOf(cluster.messages, { from: 0, to: trace.until })
  const frames = [0]
  while (frames.at(-1) < trace.until) frames.push(advance(schedule, frames.at(-1), 1000 / 60))
  expect(frames.length / 60).toBeGreaterThan(15)
  expect(frames.length / 60).toBeLessThan(21)
  for (const { sentAt, endsAt } of cluster.messages)
    expect(frames.filter((at) => at >= sentAt && at < endsAt).length).toBeGreaterThan(10)
})
