// The table of steps shows what the simulation did, and nothing in it is cut or overlaps.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { stepTableIn } from '../../../src/analysis/results/steps/stepRun.ts'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { partitionReleases } from '../../../src/base/kafka/releases.ts'
import { stepsBlock } from '../../../src/drawing/image/steps.ts'
import { cellsOf, drawHeadings, drawRows } from '../../../src/drawing/steps/draw.ts'
import { layOutSteps } from '../../../src/drawing/steps/layout.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { lab } from '../../../src/labs/replication/lab.ts'
import { partitionInputOf } from '../../../src/labs/replication/scenario/compile.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { stepsOf } from '../../../src/labs/replication/scenario/scheduleText.ts'
import { snapshotsOf } from '../../../src/simulation/replication/snapshots.ts'
import '../../support/propertySeed.ts'
import { presetScenario, runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const palette = palettes.light
const scenarioOf = (schedule, kafka = '4.0', topic = {}) =>
  setReplication({ ...lab.blank, variants: [{ name: 'x', kafka, config: { topic } }] }, { schedule })

/** Most steps are possible where they come, so that logs grow and are truncated. */
function generatedScenario(kafka, { acks: wanted, minIsr, isUnclean, picks }) {
  // Only the old producer can wait for a number of replicas.
  const acks = wanted === '2' && !kafka.startsWith('0.8') ? 'all' : wanted
  const config = {
    acks,
    'request.required.acks': acks,
    'min.insync.replicas': minIsr,
    'unclean.leader.election.enable': isUnclean,
  }
  const { question } = partitionInputOf(scenarioOf('', kafka, config), 0).partition
  const steps = []
  for (const pick of picks) {
    const { choices } = snapshotsOf(question, stepsOf(steps.join(';'))).at(-1)
    const possible = choices.filter(({ refusal }) => !refusal)
    const progress = possible.filter(({ words }) => /^(p$|f |d |r )/.test(words))
    const pool = [choices, possible, possible][pick % 8] ?? progress
    const from = pool.length > 0 ? pool : choices
    steps.push(from[(pick >> 3) % from.length].words)
  }
  return scenarioOf(steps.join('; '), kafka, config)
}

const cases = fc.record({
  acks: fc.constantFrom('0', '1', '2', 'all', 'all'),
  minIsr: fc.constantFrom(1, 2),
  isUnclean: fc.boolean(),
  picks: fc.array(fc.noBias(fc.nat(9999)), { maxLength: 24, size: 'max' }),
  width: fc.constantFrom(390, 700, 1100),
})

const idsOf = (name: string): number[] => {
  const [first, last = first] = [...name.matchAll(/m(\d)/g)].map(([, id]) => Number(id))
  return Array.from({ length: last - first + 1 }, (_, n) => first + n)
}

/** What a reader sees in a cell: the texts that lie in its box. */
const textsIn = (shapes, { x, y, width, height }) =>
  shapes.filter(
    ({ tag, attributes: at }) => tag === 'text' && at.x >= x && at.x <= x + width && at.y >= y && at.y <= y + height,
  )

function checkLogs(scenario, layout): void {
  const { question, steps } = partitionInputOf(scenario, 0).partition
  const states = snapshotsOf(question, steps).map(({ state }) => state)
  const [rows] = layout.variants
  const shapes = drawRows(layout, rows, { palette })
  for (const [broker, row] of rows.rows.filter((each) => each.cells).entries()) {
    const name = 'ABC'[broker]
    let role: string | undefined
    for (const cell of cellsOf(layout, row, rows.lastStep)) {
      const { logs, highWatermarks, up, leader, isr, elr } = states[cell.first]
      const texts = textsIn(shapes, cell)
      const drawn = (color) =>
        texts
          .filter(({ text, attributes }) => /^m\d/.test(text) && attributes.fill === color)
          .flatMap(({ text }) => idsOf(text))
      const held = logs[broker].map(({ id }) => id)
      const before = states[cell.first - 1]?.logs[broker].map(({ id }) => id) ?? []
      expect(drawn(palette.card)).toEqual(held)
      expect(drawn(palette.fail)).toEqual(expect.arrayContaining(before.filter((id) => !held.includes(id))))
      expect(before).toEqual(expect.arrayContaining(drawn(palette.fail)))
      expect(cell.content.highWatermark).toBe(highWatermarks[broker])
      const said = texts.map(({ text }) => text).join(' ')
      role = /leader|in sync|out of sync|eligible|down/.exec(said)?.[0] ?? role
      let expectedRole = 'out of sync'
      if (!up.includes(name)) expectedRole = 'down'
      else if (leader === name) expectedRole = 'leader'
      else if (isr.includes(name)) expectedRole = 'in sync'
      else if (elr.includes(name)) expectedRole = 'eligible'
      expect(role).toBe(expectedRole)
    }
  }
}

function checkOutcomes(run): void {
  const { spanRows } = stepTableIn(run, 0)
  const value = (id) => run.readings[0][id].value
  const lastStep = run.model.steps.headingsOf(run).length
  const records = spanRows.filter(({ names }) => names[0].startsWith('Record'))
  const count = (isCounted) =>
    records.filter(({ spans }) => isCounted(spans)).flatMap(({ names }) => idsOf(names[0])).length
  const endsAs = (pattern) => count((spans) => pattern.test(spans.at(-1).texts[0]))
  expect(records.every(({ spans }) => spans.at(-1).last === lastStep)).toBe(true)
  expect(endsAs(/^lost$/)).toBe(value('lost'))
  expect(endsAs(/^(lost$|acknowledged|sent)/)).toBe(value('acked'))
  expect(endsAs(/^(lost, but|failed, and lost)/)).toBe(value('visible'))
  expect(endsAs(/^failed/)).toBe(value('failed'))
  // Nothing follows "never acknowledged" that would make it untrue.
  for (const { spans } of records)
    if (spans.some(({ texts }) => texts[0] === 'never acknowledged')) expect(spans.at(-1).texts[0]).toMatch(/never/)
  const writes = spanRows.find(({ names }) => names[0] === 'Writes')?.spans ?? []
  const stepsWith = (text) =>
    writes.reduce((sum, { texts, first, last }) => sum + (texts[0] === text ? last - first + 1 : 0), 0)
  expect(stepsWith('rejected')).toBe(value('rejected'))
  expect(stepsWith('no leader')).toBe(value('leaderless'))
  if (value('blocked')) expect(writes.at(-1).last).toBe(lastStep)
}

function checkWords(run, layout): void {
  const [rows] = layout.variants
  const shapes = drawRows(layout, rows, { palette })
  expect(new Set(shapes.map(({ key }) => key)).size).toBe(shapes.length)
  for (const cell of rows.rows.flatMap((row) => cellsOf(layout, row, rows.lastStep))) {
    expect(timeOf(run.traces[0], cell.content.event)).toBeLessThanOrEqual(cell.first * 1000)
    const said = textsIn(shapes, cell).map(({ text }) => text)
    if (cell.content.texts) expect(cell.content.texts).toContain(said.join(' '))
  }
  const headings = drawHeadings(layout, { palette }).flatMap(({ text }) => text ?? [])
  expect(headings.join(' ')).toBe(layout.columns.map(({ text }) => text).join(' '))
}

test.each(partitionReleases.map(({ id }) => id))(
  'in %s, the drawing agrees with the simulation and its measures',
  (kafka) =>
    fc.assert(
      fc.property(cases, (each) => {
        const scenario = generatedScenario(kafka, each)
        const run = runOf(scenario)
        const layout = layOutSteps(run, { variants: [0], width: each.width, hasDetails: true })
        checkLogs(scenario, layout)
        checkOutcomes(run)
        checkWords(run, layout)
      }),
      { numRuns: sampledRuns(12) },
    ),
)

const rowsOf = (scenario, variant = 0): string[] =>
  stepTableIn(runOf(scenario), variant).spanRows.map(
    ({ names, spans }) =>
      `${names[0]}: ${spans.map(({ first, last, texts }) => `${first}-${last} ${texts[0]}`).join(' | ')}`,
  )

describe('the rows above the logs', () => {
  test.each([
    ['kafka-1555-case-2', 0, 'Record m0: 1-2 waits for 2 replicas | 3-4 acknowledged | 5-6 lost'],
    ['kafka-1555-case-1', 0, 'Record m0: 1-2 sent, without a response | 3-6 lost'],
    ['unclean-election', 1, 'Writes: 4-5 blocked | 6-6 no leader | 7-8 blocked'],
    ['unclean-election', 1, 'Impossible steps: 7-7 skipped | 8-8 skipped | 10-10 skipped'],
    ['not-enough-after-append', 0, 'Record m0: 1-2 waits for all in-sync replicas | 3-8 failed after the append'],
    [
      'kip-101-two-crashes',
      1,
      'Controller: 0-7 epoch 0, ISR [A, B, C] | 8-8 epoch 1, ISR [B, C] | 9-9 epoch 2, ISR [C]',
    ],
  ])('%s, variant %i has "%s"', (id, variant, row) => expect(rowsOf(presetScenario(id), variant)).toContain(row))

  test('a rejected write has a milder color than a lost record', () => {
    const run = runOf(presetScenario('before-and-after-min-isr'))
    const spans = run.traces.flatMap((_, variant) => stepTableIn(run, variant).spanRows.flatMap((row) => row.spans))
    const tones = Object.fromEntries(spans.map(({ texts, tone }) => [texts[0], tone]))
    expect(tones).toMatchObject({ lost: 'failed', rejected: 'collateral' })
  })

  test('equal records are a range, which names only those that are written', () =>
    expect(rowsOf(scenarioOf('p; p; p; c A; d A', '4.0', { acks: '1' }))[0]).toBe(
      'Records m0 to m2: 1-1 m0: acknowledged | 2-2 m0 to m1: acknowledged | 3-4 acknowledged | 5-5 lost',
    ))
})

describe('an image', () => {
  const imageOf = (scenario, options = {}) =>
    stepsBlock(runOf(scenario), {
      variants: [0],
      width: 900,
      palette,
      bandOf: () => ({ xml: '', height: 0 }),
      ...options,
    }).xml
  const long = scenarioOf(`p; p; p; ${'f B; '.repeat(30)}c A`)

  test('has each step of a long schedule, and equal records as a range', () => {
    expect(imageOf(long).match(/>\d+\./g)).toHaveLength(34)
    expect(imageOf(long)).toContain('>m0 to m2<')
  })

  test('has only the steps of a range', () =>
    expect(imageOf(long, { range: { from: 4000, to: 6000 } }).match(/>\d+\./g)).toEqual(['>4.', '>5.']))

  test('hides what comes after the shown step', () => {
    const scenario = presetScenario('kip-101-two-crashes')
    expect(imageOf(scenario, { variants: [1] })).toMatch(/>lost<.*>blocked</s)
    expect(imageOf(scenario, { variants: [1], shownUntil: [6000, 6000] })).not.toMatch(/lost|Writes|truncates|>7\./)
    expect(imageOf(scenario, { variants: [1], shownUntil: [6000, 6000], showsAllSteps: true })).toMatch(/>7\./)
  })
})
