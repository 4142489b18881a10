import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { type EventIndex, kindOf, subjectOf, type Trace, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { allPresets, presetOf, presetOfLink, presetTextOf } from '../../../src/base/scenario/findPreset.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { clientFaultRemarks } from '../../../src/labs/client/scenario/faultRemarks.ts'
import { quorumFaultRemarks } from '../../../src/labs/quorum/scenario/faultRemarks.ts'
import { CLOSE, CONNECT, KERNEL_TIMEOUT, METADATA } from '../../../src/simulation/client/trace/events.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { presetScenario, run, runInputOf } from '../../support/run.ts'

const presets = allPresets()

describe.each(presets.map((preset) => [preset.id, preset] as const))('%s', (id, preset) => {
  test('is a valid scenario in canonical form', () => {
    expect(parse(preset.scenario)).toEqual({ scenario: preset.scenario })
    expect(JSON.stringify(parse(preset.scenario))).toBe(JSON.stringify({ scenario: preset.scenario }))
  })

  test('has a title and a question', () => {
    expect(preset.scenario.title).toBe(preset.title)
    expect(preset.question).toMatch(/^[A-Z\d].*\?$/)
  })

  test('has variant names that fit into a sentence', () => {
    for (const { name } of preset.scenario.variants) expect(name).not.toMatch(/^(?!Kafka|Java|Linux|Zoo)[A-Z][a-z]+\b/)
  })

  test('names a problem and at most 6 inputs', () => {
    expect(presetTextOf(preset).problem).toMatch(/^\S+ \S/)
    expect(preset.inputs?.length).toBeLessThanOrEqual(6)
  })

  test('has no fault without effect', () => {
    const { scenario } = preset
    expect(scenario.lab === 'quorum' ? quorumFaultRemarks(scenario) : clientFaultRemarks(scenario)).toEqual([])
  })

  test('is found by its id, and by its name in links', () => {
    expect(presetOf(id)).toBe(preset)
    expect(presetOfLink(preset.link, preset.revision)).toBe(preset)
    expect(presetOfLink(preset.link, preset.revision + 1)).toBeUndefined()
  })
})

test('titles are unique, because a scenario finds its preset by title', () =>
  expect(new Set(presets.map(({ title }) => title)).size).toBe(presets.length))

test('the README has the number of presets', () => {
  const readme = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8')
  expect(readme).toContain(`**${presets.length} presets**`)
})

test('a link to a former revision opens that revision', () => {
  const [former, now] = [1, 2].map((revision) => presetOfLink('k1555-32', revision)?.scenario)
  expect(former?.world.workload).toMatchObject({ schedule: 'p; m B; m C; c A; d A' })
  expect(now?.world.workload).toMatchObject({ schedule: 'p; m B; m C; p; c A; d A' })
  expect({ ...former, until: 0, world: 0 }).toEqual({ ...now, until: 0, world: 0 })
})

test('the first revision of the default preset compares 2.6 and 2.7 with 2 of 3 bootstrap servers unreachable', () => {
  expect(firstRevision.id).toBe('two-dead-of-three')
  expect(firstRevision.scenario.variants.map(({ kafka }) => kafka)).toEqual(['2.6', '2.7'])
})

function traceOf(scenario: Scenario, variant: number): Trace {
  return run(runInputOf(scenario, variant)).trace
}

const eventsOf = (trace: Trace, kind: number): EventIndex[] =>
  Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) => kindOf(trace, event) === kind)

/** When the first metadata arrives in each variant, in ms. */
const firstMetadata = (scenario: Scenario): (number | undefined)[] =>
  scenario.variants.map((_, i) => {
    const trace = traceOf(scenario, i)
    const event = eventsOf(trace, METADATA).find((each) => wordAt(trace, each, 'what') === 'updated')
    return event === undefined ? undefined : timeOf(trace, event)
  })

/** When each variant first abandons a connection attempt. */
const firstGivenUp = (scenario: Scenario): (number | undefined)[] =>
  scenario.variants.map((_, i) => {
    const trace = traceOf(scenario, i)
    const [event] = [...eventsOf(trace, CLOSE), ...eventsOf(trace, KERNEL_TIMEOUT)]
    return event === undefined ? undefined : timeOf(trace, event)
  })

/** The brokers that a variant tries, in order. */
const tried = (scenario: Scenario, variant: number): string => {
  const trace = traceOf(scenario, variant)
  return eventsOf(trace, CONNECT)
    .map((event) => trace.subjects[subjectOf(trace, event)]?.name.at(-1))
    .join('')
}

describe('revision 1 of these presets behaves as its texts say', () => {
  const of = (id: string): Scenario => presetScenario(id)

  test('2.6 waits for the kernel once, 2.7 for two setup timeouts', () => {
    expect(firstMetadata(of('two-dead-of-three'))).toEqual([131_107, 20_302])
  })

  test('a shorter setup timeout affects 2.7, and fewer SYNs affect 2.6', () => {
    const sooner = edit.setSetting(of('two-dead-of-three'), 1, 'socket.connection.setup.timeout.ms', 3000)
    expect(firstMetadata(sooner)).toEqual([131_107, 6226])
    const fewer = edit.setWorld(of('two-dead-of-three'), {
      kernel: { release: '6.5', synRetries: 5, linearTimeouts: 4 },
    })
    expect(firstMetadata(fewer)).toEqual([67_107, 20_302])
  })

  test('4 × 127 s occurs only with a node choice that no release has', () => {
    expect(firstMetadata(of('claim-127-times-m'))).toEqual([254_208, 635_511, 508_410, 40_598])
  })

  test('2.6 retries the same unreachable server, and 2.7 and 3.9 try each in turn', () => {
    expect(tried(of('all-dead'), 0)).toBe('333')
    expect(tried(of('all-dead'), 1)).toMatch(/^(123)+/)
    expect(tried(of('all-dead'), 2)).toMatch(/^(123)+/)
  })

  test('an unreachable leader is detected only when a poll returns', () => {
    expect(firstGivenUp(of('dead-leader'))).toEqual([131_000, 131_000, 30_001, 10_001])
    const often = edit.setSetting(of('dead-leader'), 2, 'request.timeout.ms', 5000)
    expect(firstGivenUp(often)).toEqual([131_000, 131_000, 10_002, 10_001])
  })

  test('the poll interval decides how late a timeout is detected', () => {
    expect(firstGivenUp(of('tick'))).toEqual([10_050, 11_000])
    expect(firstGivenUp(edit.setSetting(of('tick'), 1, 'reconnect.backoff.ms', 7000))).toEqual([10_050, 14_000])
  })
})
