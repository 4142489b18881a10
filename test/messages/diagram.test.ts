// The Messages view: what its diagrams show, and that they stay readable.

import { describe, expect, test } from 'vitest'
import { documents } from '../../src/analysis/documents/documents.ts'
import { snapshotOf } from '../../src/analysis/export/snapshotOf.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { isStepBased } from '../../src/analysis/results/text/instantText.ts'
import { allPresets, presetOf } from '../../src/base/scenario/findPreset.ts'
import { toSvg } from '../../src/drawing/image/svg.ts'
import { shapesWithCursor } from '../../src/drawing/messages/cursor.ts'
import { drawDiagram } from '../../src/drawing/messages/diagram.ts'
import { excerptsOf } from '../../src/drawing/messages/excerpt.ts'
import { AXIS_WIDTH, arrange } from '../../src/drawing/messages/frame.ts'
import { historyOf } from '../../src/drawing/messages/history.ts'
import { palettes } from '../../src/drawing/svg/palette.ts'
import { flawsOfDiagram } from '../support/pictureFlaws.ts'
import { variantsOf } from '../support/pictures.ts'
import { presetScenario } from '../support/run.ts'
import { sampledInputs } from '../support/sample.ts'

function opened(scenario, range = {}) {
  const run = runScenario({ ...scenario, view: { tab: 'messages', ...range } })
  return snapshotOf({ ...run, variants: variantsOf(run) }, { url: undefined, date: '' })
}

const byLink = (link: string, range = {}) =>
  opened(presetScenario(allPresets().find((each) => each.link === link).id, 1), range)

const ofDocument = () => opened(presetOf(documents.find(({ number }) => number === 'KIP-1236').example).scenario)

/** The diagrams of the compared variants, for each width of the picture. */
function diagramsOf(run, widths = [1110]) {
  const variants = run.compared.filter((variant) => variant !== undefined)
  const histories = variants.map((variant) => historyOf(run, variant, run.groups[variant]))
  return widths.flatMap((room) => {
    const { width, lifelines } = arrange(variants.length, room)
    const options = { width: AXIS_WIDTH + width, height: 520, range: run.range, palette: palettes.light, hasAxis: true }
    return excerptsOf(histories, run.range, lifelines).map((excerpt) => drawDiagram(excerpt, options))
  })
}

const shapesOf = (diagram, row?: number) => shapesWithCursor(diagram, { at: 0, row, marked: undefined })
const wordsOf = ({ labels }): string =>
  labels
    .flatMap(({ text }) => text ?? [])
    .join(' ')
    .replace(/\s/g, ' ')

test.each(sampledInputs(allPresets()).filter(({ scenario }) => !isStepBased(scenario)))(
  '$id has messages, and no label overlaps or is cut',
  ({ scenario }) => {
    const diagrams = diagramsOf(opened(scenario), [1110, 390])
    expect(diagrams.some(({ targets }) => targets.some(({ key }) => key.startsWith('message')))).toBe(true)
    expect(diagrams.flatMap(flawsOfDiagram)).toEqual([])
  },
)

describe('the example of KIP-1236', () => {
  const run = byLink('kip1236')
  const [long, short] = diagramsOf(run)

  test('opens on the first fetch timer that expires', () => expect(run.range).toEqual({ from: 0, to: 1315 }))

  test('keeps a stored range', () =>
    expect(byLink('kip1236', { from: 0, to: 900 }).range).toEqual({ from: 0, to: 900 }))

  test('has its messages, the held Fetch, the timers and the change of state', () => {
    for (const words of [
      'Vote',
      'Fetch response',
      'waits up to 500 ms',
      'fetch timeout 700 ms',
      'expires',
      'Candidate',
    ])
      expect(wordsOf(short)).toContain(words)
    expect(wordsOf(long)).toContain('reset, 300 ms left')
    expect(wordsOf(long)).not.toContain('expires')
  })

  test('is to scale', () => {
    const { box } = short.bars.find(({ timer }) => timer.end === 'expired')
    expect(box.height / short.frame.plot.height).toBeCloseTo(700 / 1315)
  })

  test('marks the selected timer', () => {
    const marked = shapesOf(short, run.selected.row).filter(({ attributes }) => attributes.class === 'selected')
    expect(marked.map(({ key }) => key)).toEqual(['selected timer'])
  })

  test('is the picture of its image', () => expect(toSvg(run).text).toContain('>expires<'))
})

test('repeats are folded, and a folded message is drawn when it is selected', () => {
  const [crash] = diagramsOf(byLink('frozen'))
  const requests = crash.excerpt.messages.filter(
    (each) => each.api === 'Produce' && each.to === 'broker 2' && !crash.excerpt.chain.has(each),
  )
  expect(crash.targets.map(({ target }) => target.hint?.text).join()).toContain(
    `Produce, ${requests.length}\u00a0times`,
  )
  expect(shapesOf(crash, requests[3].row).map(({ key }) => key)).toContain('selected message')
})

test('a failover has the old and the new leader, and the session timer at the controller', () => {
  const [{ excerpt }] = diagramsOf(byLink('frozen'))
  expect(excerpt.nodes.map(({ name }) => name).sort()).toEqual(['broker 1', 'broker 2', 'controller', 'producer'])
  expect(excerpt.omitted).toEqual(['broker 3'])
  expect(excerpt.timers.find(({ setting }) => setting === 'broker.session.timeout.ms')).toMatchObject({
    node: 'controller',
    peer: 'broker 1',
  })
})

test('a lost message ends in a cross', () => {
  const [diagram] = diagramsOf(byLink('enough'))
  expect(diagram.marks.filter(({ key }) => key.endsWith('cross'))).toHaveLength(1)
  expect(wordsOf(diagram)).toContain('Fetch response, lost')
})

test('the leader is in the middle, and only the messages of the result have labels', () => {
  const [diagram] = diagramsOf(byLink('enough'))
  expect(diagram.excerpt.nodes.map(({ name }) => name)).toEqual(['n2', 'n1', 'n3'])
  expect(wordsOf(diagram)).not.toContain('BeginQuorumEpoch')
  expect(diagram.targets.map(({ target }) => target.hint?.text).join()).toContain('BeginQuorumEpoch')
})

test('the Fetch that a frozen leader does not answer is drawn', () =>
  expect(wordsOf(diagramsOf(byLink('reads'))[0])).toContain('Fetch, no response'))

test('the image of a lab that counts steps has its timeline', () => {
  const run = byLink('elr')
  const { view: _, ...scenario } = run.scenario
  expect(toSvg(run).text).toBe(toSvg({ ...run, scenario }).text)
})

test.each(['kip1236', 'document', 'enough', 'frozen'])(
  'in %s, a bar is one period, and its reset has its message',
  (link) => {
    const run = link === 'document' ? ofDocument() : byLink(link)
    for (const { bars, excerpt, marks } of diagramsOf(run))
      for (const { timer } of bars.filter((bar) => bar.timer.end === 'reset')) {
        const others = bars.filter(
          (bar) => bar.timer !== timer && bar.timer.node === timer.node && bar.timer.id === timer.id,
        )
        expect(others.map((bar) => bar.timer.from)).toEqual([])
        const arriving = excerpt.messages.filter(({ to, endsAt }) => to === timer.node && endsAt === timer.to)
        if (timer.to < run.range.to)
          expect(
            arriving.some((message) =>
              marks.some(({ key }) =>
                key.startsWith(`message ${message.row} ${message.from} ${message.to} ${message.sentAt}`),
              ),
            ),
          ).toBe(true)
      }
  },
)

test('no label of the document about KIP-1236 lies on a lifeline', () => {
  for (const { labels, excerpt, frame } of diagramsOf(ofDocument(), [1110, 720])) {
    const covers = ({ x, width }) => excerpt.nodes.some(({ name }) => x < frame.x(name) && frame.x(name) < x + width)
    expect(labels.filter(({ tag, attributes }) => tag === 'rect' && covers(attributes)).map(({ key }) => key)).toEqual(
      [],
    )
  }
})

test('the consumers of a failover have a label where their wait ends', () => {
  const [diagram] = diagramsOf(opened(allPresets().find(({ link }) => link === 'broker-dies').scenario), [2400])
  expect(diagram.labels.map(({ text }) => text)).toContain('reading')
})
