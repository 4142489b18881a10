import { describe, expect, test } from 'vitest'
import { causes } from '../../src/diagnose/causes.ts'
import { diagnosisOf, withRuns } from '../../src/diagnose/diagnosis.ts'
import { toJson, toMarkdown } from '../../src/diagnose/formats.ts'
import { messages } from '../../src/diagnose/messages.ts'
import { readLog } from '../../src/diagnose/readLog.ts'
import { reproduce } from '../../src/diagnose/reproduce.ts'
import { runScenario } from '../../src/runs/runScenario.ts'
import { decode, encode } from '../../src/scenario/link/link.ts'
import { command } from '../support/command.ts'
import { errors, logOf } from './samples.ts'

const run = async (scenario) => runScenario(scenario, { extend: false })
const diagnose = (text) => withRuns(diagnosisOf(readLog(text)), run)
const runsOf = ({ causes }) => causes.flatMap(({ attempt }) => (attempt.scenario ? attempt : []))

describe.each(errors)('$id', ({ text, kafkaClass, setting, values }) => {
  test('has its settings and values', () => {
    const { matches } = diagnosisOf(readLog(text))
    expect(matches).toHaveLength(kafkaClass ? 1 : 0)
    for (const match of matches) {
      expect(match.message.settings).toEqual(setting)
      const rangesOf = (of) => Object.entries(of).map(([key, { min, max }]) => [key, min, max])
      expect(rangesOf(match.values)).toEqual(rangesOf(values))
    }
  })

  test('has links that open at the error, with its numbers and without its names', async () => {
    const diagnosis = await diagnose(text)
    for (const match of diagnosis.matches)
      for (const { scenario, sentence } of runsOf(match)) {
        const opened = decode(encode(scenario)).scenario
        const { traces, model } = await run(opened)
        expect(model.events.sentence(traces[0], opened.view.selected[1])).toBe(sentence)
        const [config] = Object.values(opened.variants[0].config)
        for (const [key, { likely }] of Object.entries(match.values)) expect(config?.[key] ?? likely, key).toBe(likely)
      }
    expect(toJson(diagnosis, '') + toMarkdown(diagnosis, '')).not.toMatch(/invoices|billing|example\.net|3f9c2b/)
  })
})

test('each cause of each message ends in the event that is listed', async () => {
  const lines = []
  for (const message of new Map(messages.map((each) => [each.id, each])).values()) {
    lines.push(message.id)
    for (const id of message.causes) {
      const occurrence = { message, process: message.process ?? 'producer' }
      const attempt = await reproduce(occurrence, causes[id], { config: {} }, run)
      lines.push(
        `  ${id}: ${attempt.scenario ? `${attempt.scenario.lab}, ${attempt.at} ms: ${attempt.sentence}` : attempt}`,
      )
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('runs.txt')
}, 120_000)

test('a run fails after the time in the message', async () => {
  const { matches } = await diagnose('Topic t not present in metadata after 7300 ms.')
  expect(runsOf(matches[0]).map(({ at }) => at)).toEqual(expect.arrayContaining([7300]))
})

test('a cause that the logged settings prevent has no link', async () => {
  const idleCause = async (setting) => {
    const log = `Kafka version: 3.9.1\nProducerConfig values:\n\t${setting}\nDisconnecting from node 1 due to request timeout.`
    return (await diagnose(log)).matches[0].causes.find(({ id }) => id === 'idle-dropped').attempt
  }
  expect(await idleCause('connections.max.idle.ms = 540000')).toHaveProperty('scenario')
  expect(await idleCause('connections.max.idle.ms = 180000')).toBe('differs')
})

test.each([
  [1, 'broker-down'],
  [2, 'broker-paused'],
  [3, 'follower'],
  [4, 'broker-down'],
])('in log %i, what happened is the first cause, and has a run', async (number, id) => {
  const { headline, matches } = await diagnose(logOf(number))
  expect(headline.toLowerCase()).toContain(causes[id].text.toLowerCase())
  expect(matches[0].causes[0]).toMatchObject({ id, attempt: { scenario: { lab: 'failover' } } })
})

describe('the command', () => {
  const EXPIRING = errors.find(({ id }) => id === 'expiring-linger').text

  test('prints the settings, values, causes and count of each match', async () => {
    const { code, stdout } = await command('diagnose - --format json', EXPIRING)
    expect(code).toBe(0)
    expect(JSON.parse(stdout).matches).toMatchObject([
      { settings: ['request.timeout.ms'], values: { 'request.timeout.ms': { likely: 30_000 } }, count: 1 },
    ])
    expect((await command('diagnose -', EXPIRING)).stdout).toMatch(/most likely 30 s.*To confirm: .*#c1\./s)
    expect((await command('diagnose - --format md', EXPIRING)).stdout).toContain('[Show the run](')
  })

  test.each(['', 'Read timed out'])('has no match for "%s"', async (text) =>
    expect(JSON.parse((await command('diagnose - --format json', text)).stdout).matches).toEqual([]),
  )

  test('names a file that it cannot read', async () =>
    expect(await command('diagnose missing.log')).toMatchObject({
      code: 2,
      stderr: "The file 'missing.log' cannot be read. It does not exist.",
    }))

  test('is named by doctor', async () =>
    expect((await command('doctor -', EXPIRING)).stderr).toContain('timeout-lab diagnose'))
})
