// The headline, its note and the heads claim no more than the runs show: about chance, about partitions, and about a run that ends early.

import { assert, describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { headContentOf } from '../../../src/analysis/results/headline/heads.ts'
import { chooseMainMeasure, comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { isBad } from '../../../src/analysis/results/measures.ts'
import { DRAWN, findUrgentNote, HARM, textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import type { Compared } from '../../../src/analysis/results/result.ts'
import type { Run } from '../../../src/analysis/results/run.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { applyChange } from '../../../src/app/state/edits.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withPageQuestion } from '../../../src/entry/cli/snapshot.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { withTable } from '../../support/results.ts'
import { latestScenario } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { makeEdit } from './randomEdits.ts'
import { readScreen } from './screen.ts'
import { openExample } from './session.ts'

const TOO_SHORT = /^(So far, |Not tested: the run is too short)/

const pageRunOf = (scenario: Scenario): Run => withPageQuestion(runScenario(scenario))
const textOf = (run: Run, compared: Compared = comparedOf(run)): string => headlineText(headlineOf(run, compared))
/** The line below the explanation, if a note is urgent. */
function noteOf(run: Run, compared: Compared = comparedOf(run)): string {
  const note = findUrgentNote(notesOf(run, compared))
  return note ? textsOf([note])[0] : ''
}
const numbersUpTo = (all: number): number[] => Array.from({ length: sampledRuns(all) }, (_, n) => n + 1)

function edited(id: string, inputId: string, value: string | number): Scenario {
  const before = latestScenario(id)
  return applyChange(before, () => inputOf(before, inputId).set(before, [...before.variants.keys()], value))
}

function fromJson(input: object): Scenario {
  const read = fromFile(JSON.stringify(input))
  assert('scenario' in read, JSON.stringify(read))
  return read.scenario
}

function diceOf(name: string, number: number) {
  let rolls = 0
  const roll = (): number => uniform(SEED, name, String(number), rolls++)
  return { roll, pick: <Item>(items: readonly Item[]): Item => items[Math.floor(roll() * items.length)] }
}

/** Returns the ways in which a headline claims more than the other runs allow. */
function listOverclaims(run: Run, compared: Compared): string[] {
  const headline = textOf(run, compared)
  const id = chooseMainMeasure(run)
  const { unit, better } = labOf(run.scenario).measures[id]
  const variants = compared.filter((variant) => variant !== undefined)
  const { answers } = run.analysis
  const problems: string[] = []
  if (unit !== 'ms' || better !== 'less' || /Not tested|before (any fault|there is)/.test(headline)) return problems

  for (const variant of variants) {
    const reading = run.readings[variant][id]
    const { spreads } = answers[variant]
    const spread = spreads[id]
    if (!reading || !spread) continue
    const hasFourDigits = reading.value >= 1000 && headline.includes(`for ${reading.value} ms`)
    if (spread.isWide && hasFourDigits) problems.push(`${reading.value} ms depends on chance`)
    const isLucky = !reading.fails && !reading.atLeast && spread.runs >= 5 && spread.median > 2 * reading.value + 100
    const isQualified = notesOf(run, compared).some((note) => [DRAWN, HARM].includes(note.id))
    if (isLucky && !isQualified) problems.push(`${reading.value} ms is far below the median of ${spread.median} ms`)
  }
  return problems.map((problem) => `${problem}: ${headline}`)
}

describe('a result that depends on chance', () => {
  test.each(numbersUpTo(56))('is not overstated after chain %i of edits', async (number) => {
    const { roll } = diceOf('headline', number)
    // The stride spreads a small sample over the labs.
    await openExample(cardIds[(5 * number) % cardIds.length])
    makeEdit(roll)
    if (roll() < 0.5) makeEdit(roll)
    const { run, compared } = readScreen()
    expect(listOverclaims(withTable(run, compared), compared)).toEqual([])
  })

  // biome-ignore format: a case is one line.
  test.each([
    ['leader-cut-off', 'The quorum has no leader for 3.4 s with a 2 s fetch timeout, and for 5.4 s with a 4 s fetch timeout', ''],
    ['close-without-leaving', 'Reading stops for 45 s with an unannounced close, and for 2.3 s with a normal close', ''],
    ['killed-or-shut-down', 'Writes stop for 10 s with a killed leader, and do not stop with a controlled shutdown', expect.stringMatching(/^This run is an unusual one. Usually, writes stop for \d{3} ms with a controlled shutdown/)],
  ])('keeps its words in %s when the other runs arrive', (id, headline, note) => {
    const run = pageRunOf(latestScenario(id))
    const tested = withTable(run, comparedOf(run))
    expect(listOverclaims(tested, comparedOf(run))).toEqual([])
    expect([textOf(run), textOf(tested), noteOf(tested)]).toEqual([headline, headline, note])
  })

  test('is not a margin, which keeps its milliseconds', () =>
    expect(textOf(pageRunOf(latestScenario('break-quorum')))).toMatch(/a margin of 1700 ms$/))

  test('is tested if only the drawn run misses the fault', () => {
    const run = pageRunOf(edited('refused-or-silent', 'firstBroker', 'random'))
    const tested = withTable(run, comparedOf(run))
    expect(textOf(tested)).not.toMatch(/^Not tested/)
    expect(noteOf(tested)).toMatch(/^In \d+ of 100 runs, the client waits 10 s for metadata with dropped packets/)
  })
})

describe('a wait of some partitions', () => {
  function withOneReplica(
    nodes: number,
    partitions: number,
    kind: string,
    keys: boolean,
    variant: object = {},
  ): Scenario {
    const workload = { partitions, replicas: 1, keys, rate: '4/s' }
    const world = { nodes, workload, faults: [{ kind, node: 0, at: '5 s' }] }
    return fromJson({
      lab: 'failover',
      until: '40 s',
      measure: 'outage',
      world,
      variants: [{ kafka: '3.9', ...variant }],
    })
  }

  function shareOf(run: Run, variant = 0): string | undefined {
    const texts = headContentOf(run, variant, { hasResultLane: true }).figures.map(({ words }) => words.join(''))
    return texts.find((text) => text.endsWith('partitions affected'))
  }

  test('says so in a small topic', () => {
    const run = pageRunOf(withOneReplica(4, 4, 'shut down', false, { client: 'librdkafka' }))
    expect([textOf(run), shareOf(run)]).toEqual(['Writes never resume', '1 of 4 partitions affected'])
  })

  test.each(numbersUpTo(30))('has at most the partitions of the failed broker, in case %i', (number) => {
    const { pick } = diceOf('partitions', number)
    const nodes = pick([3, 4, 5])
    const partitions = pick([2, 3, 4, 5, 6, 8])
    // With keys, each partition gets records.
    const share = shareOf(pageRunOf(withOneReplica(nodes, partitions, pick(['kill', 'shut down']), true)))
    const [, affected, total] = /^(\d+) of (\d+) /.exec(share) ?? []
    expect(Number(total), share).toBe(partitions)
    expect(Number(affected), share).toBeLessThanOrEqual(Math.ceil(partitions / nodes))
  })

  // biome-ignore format: a case is one line.
  test.each([
    // A freeze stops the other 4 partitions too, so "2 of 6" next to "all 6" would favor it.
    ['killed-or-frozen', [undefined, undefined]],
    ['follower-fails', [undefined, '4 of 6 partitions affected']],
  ])('stands in the head of its own variant in %s', (id, expected) => {
    const run = pageRunOf(edited(id, 'partitions', 6))
    expect(comparedOf(run).map((variant) => shareOf(run, variant))).toEqual(expected)
  })
})

describe('a run that ends before its outcome', () => {
  test('does not favor the batches that outlast it', () => {
    const scenario = edited('endless-rebalances', 'timePerRecord', 10_000)
    expect(textOf(pageRunOf(scenario))).toBe(
      'With max.poll.records=500 and with max.poll.records=100, the group never stops rebalancing',
    )
    expect(textOf(pageRunOf({ ...scenario, measure: 'removals' }))).toMatch(TOO_SHORT)
  })

  const timedIds = cardIds.filter((id) => !labOf(latestScenario(id)).steps)
  test.each(numbersUpTo(120))('shows no variant as free of a problem that it has later, in case %i', (number) => {
    const { roll, pick } = diceOf('short run', number)
    const scenario = latestScenario(pick(timedIds))
    const whole = pageRunOf(scenario)
    const compared = comparedOf(whole)
    const id = chooseMainMeasure(whole)
    const until = Math.ceil((whole.until * roll()) / 100) * 100
    const short = pageRunOf({ ...scenario, measure: id, until })
    const headline = textOf(short, compared)

    const countProblems = ({ readings }: Run): number =>
      compared.filter((variant) => isBad(readings[variant][id])).length
    const hidesProblem = countProblems(short) === 1 && countProblems(whole) === 2
    if (hidesProblem) expect(headline).toMatch(new RegExp(`${TOO_SHORT.source}|at least .* at least`))
    expect(textOf(whole, compared)).not.toMatch(TOO_SHORT)
  })
})

test('a second problem of both variants says that it is about both', () =>
  expect(noteOf(pageRunOf(latestScenario('all-dead')))).toBe(
    'With Kafka 2.6 and with Kafka 4.4, the client never gets metadata.',
  ))
