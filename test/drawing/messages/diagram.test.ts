// The Messages view: what its diagrams show, and that they stay readable.

import { describe, expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { storyIn } from '../../../src/analysis/results/story/story.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { memoize } from '../../../src/base/core/memoize.ts'
import { scaleToInt, uniform } from '../../../src/base/core/random.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { toSvg } from '../../../src/drawing/image/svg.ts'
import { diagramRooms, diagramsOf, flawsOfDiagram, shapesOf } from '../../support/diagrams.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { variantsOf } from '../../support/pictures.ts'
import { SEED } from '../../support/propertySeed.ts'
import { presetScenario } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

function opened(scenario, view = {}) {
  const run = runScenario({ ...scenario, view: { tab: 'messages', ...view } })
  return snapshotOf({ ...run, variants: variantsOf(run) }, { url: undefined, date: '' })
}

const snapshotOfPreset = memoize(({ scenario }) => opened(scenario))
const presetWith = (link: string) => allPresets().find((each) => each.link === link)
const byLink = (link: string) => snapshotOfPreset(presetWith(link))

const plainTextOf = ({ lines }): string =>
  lines
    .map(({ text }) => text)
    .join(' ')
    .replace(/\s/g, ' ')

/** Returns the texts of a diagram in the order of its rows. */
const textsOf = ({ rows }): string[] => rows.filter(({ text }) => text).map(({ text }) => plainTextOf(text))

/** Returns what is wrong with the order of the rows, or with their times. */
function flawsOfOrder({ rows, excerpt }): string[] {
  const flaws: string[] = []
  for (const [n, row] of rows.entries()) {
    const { entry, time, y } = row
    const previous = rows[n - 1]
    if (previous && (entry.at < previous.entry.at || y < previous.y)) flaws.push(`row ${n} is before the row above it`)
    if (previous && time !== undefined && y <= previous.y) flaws.push(`${time} is level with an earlier row`)
    if (!previous && time === undefined) flaws.push('the first row has no time')
    const isNamed = entry.kind === 'send' || entry.kind === 'end' || row.text?.lines.length > 0
    if (!isNamed) flaws.push(`row ${n} has no name`)
  }
  const drawn = rows.filter(({ line }) => line).length
  if (drawn !== excerpt.arrows.length) flaws.push('an arrow has no row')
  return flaws
}

describe.each(sampledInputs(allPresets()).filter(({ scenario }) => !isStepBased(scenario)))('$id', (preset) => {
  test('has its rows in the order of their events, and no text overlaps a text, an arrow or a timer', () => {
    const run = snapshotOfPreset(preset)
    for (const room of diagramRooms)
      for (const allWithin of [undefined, run.range]) {
        const diagrams = diagramsOf(run, { ...room, allWithin })
        const flaws = diagrams.flatMap((diagram) => [...flawsOfDiagram(diagram), ...flawsOfOrder(diagram)])
        expect(flaws, JSON.stringify({ room, allWithin })).toEqual([])
      }
  })

  test('has a row for each step that leads to its result, and a message or a timer', () => {
    const run = snapshotOfPreset(preset)
    for (const [n, { rows, excerpt }] of diagramsOf(run).entries()) {
      const instants = rows.map(({ entry }) => entry.at)
      const steps = storyIn(run, run.drawn[n]).steps.filter(({ alike }) => !alike[0].isAside)
      for (const { at } of steps) expect(instants).toContain(at)
      expect(excerpt.arrows.length + excerpt.bars.length).toBeGreaterThan(0)
    }
  })

  test('draws any selected event, at any width, without an overlap', () => {
    const run = snapshotOfPreset(preset)

    for (let n = 0; n < 2; n++) {
      const below = (name: string, bound: number) => scaleToInt(uniform(SEED, preset.id, name, n), bound)
      const [variant] = run.drawn
      const selected = { variant, event: 1 + below('row', run.traces[variant].eventCount - 1) }
      const options = { width: 320 + below('width', 1400), height: 280 + below('height', 600), selected }
      const [diagram] = diagramsOf(run, options)
      expect([...flawsOfDiagram(diagram), ...flawsOfOrder(diagram)], JSON.stringify(options)).toEqual([])
    }
  })
})

test.each(sampledInputs(timedExamples))('$id has no overlap after random edits', (preset) => {
  for (const [name, scenario] of randomEditsOf(preset, snapshotOfPreset(preset).until)) {
    const run = opened(scenario)
    const diagrams = diagramRooms.flatMap((room) => diagramsOf(run, room))
    expect(
      diagrams.flatMap((diagram) => [...flawsOfDiagram(diagram), ...flawsOfOrder(diagram)]),
      name,
    ).toEqual([])
  }
})

test('the example of KIP-601 folds the lost SYNs of each attempt, and stops at the metadata', () => {
  const [old, current] = diagramsOf(byLink('offline'))
  expect(textsOf(old).filter((text) => text === '6 more SYNs are lost')).toHaveLength(2)
  expect(textsOf(current)).toEqual([
    'Brokers 1 and 2 are offline.',
    ...[1, 2].flatMap(() => ['SYN, lost', 'Setup timeout 10 s', '3 more SYNs are lost', 'Setup timeout expires']),
    'SYN',
    'SYN-ACK',
    'Metadata',
    'Response',
    'The client gets metadata.',
  ])
})

test('the example of KIP-19 names both timers, and each variant has its own times', () => {
  const diagrams = diagramsOf(byLink('unanswered'))
  expect(textsOf(diagrams[0])).toContain('TCP retries 927 s')
  expect(textsOf(diagrams[0])).toContain('The kernel gives up on broker 1 This release has no request timeout.')
  expect(textsOf(diagrams[1])).toContain('Request timeout 30 s')
  const lastTimes = diagrams.map(({ rows }) => rows.findLast(({ time }) => time).time.replace(/\s/, ' '))
  expect(lastTimes).toEqual(['929 s', '32 s'])
})

describe('the example of KIP-1236', () => {
  const run = byLink('short-fetch')
  const [short, long] = diagramsOf(run)

  test('has the held Fetch, the late response and the election, on sloping arrows', () => {
    const arrows = short.rows.filter(({ line }) => line)
    expect(arrows.map(({ entry }) => entry.arrow.label).sort()).toEqual([
      'Fetch',
      'Granted',
      'Granted',
      'PreVote',
      'Response, too late',
      'Vote',
    ])
    expect(arrows.every(({ line: [from, to] }) => to.y > from.y)).toBe(true)
    expect(textsOf(short)).toEqual(
      expect.arrayContaining(['Fetch timeout 500 ms', 'No new records, so it waits up to 500 ms', 'Candidate']),
    )
  })

  test('draws one follower if there is no election', () => {
    expect(long.excerpt.nodes.map(({ name }) => name)).toEqual(['controller 1', 'controller 2'])
    expect(textsOf(long)).toContain('Restarted with 300 ms left')
  })

  test('adds the other messages of a range on request', () => {
    const [, all] = diagramsOf(run, { allWithin: { from: 0, to: 100 } })
    const extras = all.excerpt.arrows.filter(({ isExtra }) => isExtra).map(({ message }) => message)
    expect(extras.map(({ api }) => api)).toContain('BeginQuorumEpoch')
    expect(extras.every(({ sentAt }) => sentAt <= 100)).toBe(true)
    expect(textsOf(all)).toContain('Restarted with 300 ms left')
  })

  test('is pale after the time that playback has reached', () => {
    const shapes = shapesOf(short, { paleAfter: 700 })
    const opacityOf = (words: string) => shapes.find(({ text }) => text === words).attributes.opacity
    expect(['Fetch', 'PreVote'].map(opacityOf)).toEqual([1, 0.35])
    const [pale, solid] = shapes.filter(({ key }) => key.startsWith('bar ')).map(({ attributes }) => attributes)
    expect([pale.opacity, solid.opacity]).toEqual([0.35, 1])
    expect(solid.height).toBeLessThan(pale.height)
  })

  test('gives a selected message a row, although the story does not need it', () => {
    const [{ excerpt }] = diagramsOf(run, { allWithin: run.range })
    const { event } = excerpt.arrows.find(({ isExtra }) => isExtra).message
    const [diagram] = diagramsOf(run, { selected: { variant: 0, event } })
    expect(
      shapesOf(diagram, { selectedEvent: event }).filter(({ attributes }) => attributes.class === 'selected'),
    ).toHaveLength(1)
  })

  test('is the picture of its image', () => expect(toSvg(run).text).toContain('>Fetch timeout expires<'))
})

test('a failover has the old and the new leader, and the session timer at the controller', () => {
  const [{ excerpt }] = diagramsOf(byLink('frozen'))
  expect(excerpt.nodes.map(({ name }) => name)).toEqual(['producer', 'broker 1', 'broker 2', 'controller'])
  expect(excerpt.bars).toMatchObject([{ timer: 'broker-session', node: 'controller', peer: 'broker 1' }])
})

test('a lost message ends in a cross', () => {
  const [diagram] = diagramsOf(byLink('enough'))
  expect(shapesOf(diagram).filter(({ key }) => key.endsWith('cross'))).toHaveLength(1)
  expect(textsOf(diagram)).toContain('Response, lost')
})

test('the image of a lab that counts steps has its timeline', () => {
  const run = opened(presetScenario(presetWith('elr').id, 1))
  const { view: _, ...scenario } = run.scenario
  expect(toSvg(run).text).toBe(toSvg({ ...run, scenario }).text)
})

test('on a phone, four lifelines with timers on both sides keep their names whole', () => {
  const { scenario } = fromFile(
    JSON.stringify({ lab: 'failover', world: { faults: [{ kind: 'black hole', node: 0, at: 700 }] } }),
  )
  const [diagram] = diagramsOf(opened(scenario), { width: 390, height: 560 })
  expect(diagram.heads.flatMap(({ lines }) => lines)).toEqual(expect.arrayContaining(['producer', 'controller']))
  expect(flawsOfDiagram(diagram)).toEqual([])
})
