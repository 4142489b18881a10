// The laws of a finding's title and picture. Only this test reads figures from a sentence.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { headContentOf } from '../../../src/analysis/results/headline/heads.ts'
import { hasSteps } from '../../../src/analysis/results/steps/stepRun.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { settingIdOf } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { examples } from '../../../src/tools/doctor/examples.ts'
import {
  chooseFindingScenario,
  findInputId,
  findingLanesOf,
  findingQuestionOf,
  splitMergedFinding,
} from '../../../src/tools/doctor/findingPicture.ts'
import type { Report, ReportedFinding, SectionReport } from '../../../src/tools/doctor/report.ts'
import { runDirectly } from '../../support/doctor.ts'
import { variantsOf } from '../../support/pictures.ts'
import { SEED } from '../../support/propertySeed.ts'
import { runOf } from '../../support/run.ts'
import { sampled, sampledInputs, sampledRuns } from '../../support/sample.ts'
import files from './files.json' with { type: 'json' }
import { generatedCases, generatedLibrdkafkaCases, writtenCases } from './findingCases.ts'

/** The bands of a finding as the page draws them. `text` has the figures of the head and of the lanes. */
function bandsOf(finding: ReportedFinding, section: SectionReport, report: Report) {
  const scenario = chooseFindingScenario(finding)
  if (!scenario) return []
  const plain = runOf(scenario)
  const own = variantsOf(plain).map(({ group }) => group)
  const run = { ...plain, question: findingQuestionOf(finding, plain, own) }
  return findingLanesOf(finding, run, own, [section, ...report.sections]).groups.map(({ lanes }, variant) => {
    const { name, figures } = headContentOf(run, variant, { hasResultLane: !hasSteps(run) })
    const texts = [
      ...figures.map(({ words }) => words.join('')),
      ...lanes.flatMap(({ captions }) => captions?.[0] ?? []),
    ]
    const stored = scenario.variants[variant].config[componentOf(scenario.world.workload)] ?? {}
    const values = Object.fromEntries(Object.entries(stored).map(([key, value]) => [settingIdOf(key), value]))
    return { name, values, text: texts.join(' | '), timers: lanes.filter(({ timer }) => timer) }
  })
}

const DURATION = /([\d.]+) (ms|s)\b/g
const RESULT =
  /(?:(?:fails with \w+|fails|is delivered|arrives|in time,|their partitions|succeeds|returns|TimeoutException) after|(?:unread|its partitions|crashed consumer|then stops|writes|Writes stop|no active controller|acks=all) for(?: at least)?|failover takes|changes from|\) to) [\d.]+ m?s\b/g
const COUNT =
  /(\d+) (election|rebalance|acknowledged record|records? (?:fails?|that)|attempts time out|records? twice)/g

/** Each duration in ms, with half of its last digit. */
const durationsIn = (text: string) =>
  [...text.matchAll(DURATION)].map(([, digits, unit]) => {
    const scale = unit === 's' ? 1000 : 1
    return { ms: Number(digits) * scale, rounding: scale / 10 ** (digits.split('.')[1]?.length ?? 0) / 2 }
  })

/** The results that a sentence states and a band lacks. */
function missingIn(band: { text: string }, sentence: string): string[] {
  const drawn = durationsIn(band.text)
  const times = (sentence.match(RESULT) ?? []).filter((phrase) => {
    const [said] = durationsIn(phrase)
    return !drawn.some(({ ms, rounding }) => Math.abs(ms - said.ms) <= rounding + said.rounding)
  })
  const counts = [...sentence.matchAll(COUNT)].filter(
    ([, count, noun]) =>
      !new RegExp(
        `\\b${count} (unnecessary |acknowledged )?${noun.split(/s? /)[0]}|(Lost|Times out|Failed) ${count}\\b`,
      ).test(band.text),
  )
  return [...times, ...counts.map(([phrase]) => phrase)]
}

function expectPicture(finding: ReportedFinding, section: SectionReport, report: Report): void {
  const bands = bandsOf(finding, section, report)
  const [file, fixed] = ['Your file', 'With the fix'].map((name) => bands.find((band) => band.name === name))
  const sentence = toPlainText(finding.sentence)
  const withFix = toPlainText(finding.withFix ?? []).replace(finding.caveat ?? '', '')
  const message = `${finding.id}: ${sentence} ${withFix}\n${bands.map(({ text }) => text).join('\n')}`
  expect(bands.length > 0, message).toBe(finding.scenario !== undefined)
  if (!finding.fix) expect(fixed, message).toBeUndefined()

  // The sentence about a key without effect compares both runs.
  const [, before = '', after = withFix] = withFix.match(/(changes from .*?\)?)(\) to .*)/) ?? []
  if (file) expect(missingIn(file, `${sentence} ${before}`), message).toEqual([])
  if (fixed) expect(missingIn(fixed, after), message).toEqual([])

  const idOf = (key: string) => (finding.scenario ? findInputId(finding.scenario.variants[0], key) : key)
  const changes = (finding.fix?.changes ?? []).map((change) => ({ ...change, key: idOf(change.key) }))
  if (file && fixed && !finding.fix?.action) {
    const differing = Object.keys({ ...file.values, ...fixed.values }).filter(
      (key) => file.values[key] !== fixed.values[key],
    )
    expect(
      changes.map(({ key }) => key),
      message,
    ).toEqual(expect.arrayContaining(differing))
  }
  for (const { key, value } of changes)
    if (value !== undefined && fixed?.timers.some(({ timer }) => timer.input === key))
      expect(String(fixed.values[key]), message).toBe(value)

  const entries = report.sections.flatMap((each) => each.section.entries)
  for (const band of bands)
    for (const { about, timer } of band.timers) {
      const isChanged = band === fixed && changes.some(({ key }) => key === timer.input)
      if (isChanged) expect(about, message).toBe('new')
      if (about === 'new') expect(band, message).toBe(fixed)
      if (!about.startsWith('line ')) continue
      const written = entries
        .filter(({ line }) => `line ${line}` === about)
        .map(({ key, value }) => [idOf(key), Number.parseFloat(value)])
      expect(written, message).toContainEqual([timer.input, band.values[timer.input]])
    }
}

async function expectLaws(text: string, options: object, kafka?: string): Promise<void> {
  const report = await fullReport(readInput(text, options), { kafka }, runDirectly)
  for (const section of report.sections)
    for (const finding of section.findings.flatMap(splitMergedFinding)) {
      if (finding.severity !== 'fine') expect(finding.problem, finding.id).toMatch(/^\S+ \S+ \S.*[^.]$/)
      expectPicture(finding, section, report)
    }
}

test.for([...sampled(writtenCases), ...generatedCases(sampledRuns(10))])(
  'the findings of a %s of Kafka %s with %s',
  ([component, kafka, given]) => expectLaws(given.replaceAll(' ', '\n'), { component, library: 'java' }, kafka),
)

test.for([['producer', 'retries=0'], ...generatedLibrdkafkaCases(sampledRuns(10))])(
  'the findings of a %s of librdkafka with %s',
  ([component, given]) => expectLaws(given.replaceAll(' ', '\n'), { component, library: 'librdkafka' }),
)

test.for(sampledInputs(examples))('the findings of the example $id', ({ text }) => expectLaws(text, {}))

/** All files would take a minute. Another seed takes other ones. */
const someFiles = files.filter((_, index) => index % 6 === SEED % 6)

test.for(sampled(someFiles))('the findings of $file', ({ file, text }) => expectLaws(text, { name: file }))

test('each timer says where its value comes from', async () => {
  const text = 'delivery.timeout.ms=30000\nmax.block.ms=5000\nretries=3'
  const report = await fullReport(readInput(text, { component: 'producer' }), { kafka: '4.4' }, runDirectly)
  const [section] = report.sections
  const originsOf = (check: string) =>
    bandsOf(section.findings.filter(({ id }) => id === check)[0], section, report).map(
      ({ name, timers }) => `${name}: ${timers.map(({ timer, about }) => `${timer.input} ${about}`).join(', ')}`,
    )
  expect(originsOf('M18')).toEqual([
    'Your file: socket.connection.setup.timeout.ms default, max.block.ms line 2',
    'With the fix: socket.connection.setup.timeout.ms new, max.block.ms line 2',
  ])
  expect(originsOf('M2')[0]).toContain('delivery.timeout.ms corrected')
  expect(originsOf('M1')).toEqual([expect.stringMatching(/^With the fix: .*delivery.timeout.ms new/)])
})

test('2 findings with the same fix tell its cost once', async () => {
  const input = readInput('retries=0', { component: 'producer', library: 'librdkafka' })
  const { sections } = await fullReport(input, {}, runDirectly)
  const { withFix } = sections[0].findings.find(({ parts }) => parts?.length === 2)
  expect(toPlainText(withFix).match(/Without idempotence/g)).toHaveLength(1)
})
