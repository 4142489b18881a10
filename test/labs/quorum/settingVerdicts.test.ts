import { describe, expect, test } from 'vitest'
import { controllerReleases } from '../../../src/base/kafka/releases.ts'
import { settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import { controllerSettings } from '../../../src/base/kafka/settings/recorded.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { validateProperties } from '../../../src/base/kafka/settings/validation.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { settingProblem } from '../../../src/base/scenario/parse/settingValues.ts'
import { readGolden } from '../../support/golden.ts'
import { releaseNotesByLab } from '../../support/labParts.ts'

type Recorded = {
  from: string
  to: string
  verdict: string
  keys?: string[]
  shape?: string
  /** Kafka accepts the value, but fails when it first starts a timer with it. */
  later?: { keys: string[]; exception: string[] }
}
type Case = { id: string; input: { props?: { [key: string]: string } }; verdicts: Recorded[] }
type Range = { from: string; to: string; type: string; default: number; min?: number }

const recorded = JSON.parse(readGolden('settings.json')) as {
  releases: string[]
  components: { broker: { [key: string]: Range[] } }
}
const keys = settingKeysIn({ lab: 'quorum' })

/** The cases that use only settings that the lab supports. */
const cases: Case[] = readGolden('config-verdicts.quorum.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))
  .filter(({ input }: Case) => {
    const props = Object.keys(input.props ?? {})
    return props.length > 0 && props.every((key) => keys.includes(key))
  })

/** A patch release that was not recorded uses the results of the previous patch release. */
const place = (release: string): number => recorded.releases.indexOf(release === '3.9.1' ? '3.9.0' : release)

const holding = <T extends { from: string; to: string }>(ranges: readonly T[], release: string): T | undefined =>
  ranges.find(({ from, to }) => place(from) <= place(release) && place(release) <= place(to))

test.each(Object.keys(controllerSettings))('%s: every range of every release is the recorded one', (key) =>
  expect(controllerSettings[key]).toEqual(
    recorded.components.broker[key]?.map(({ from, to, type, default: fallback, min }) => ({
      from,
      to,
      type,
      default: fallback,
      ...(min !== undefined && { min }),
    })),
  ),
)

test.each(controllerReleases.map(({ id, settingsRelease }) => [id, settingsRelease]))(
  '%s has the defaults and bounds of %s',
  (id, exact) => {
    for (const key of keys) {
      const range = holding(recorded.components.broker[key] ?? [], exact)
      const row = settingOf(id, key, 'controller')
      expect([key, row?.default, row?.min, row?.component]).toEqual([key, range?.default, range?.min, 'controller'])
    }
  },
)

describe('each offered release gives its recorded verdict', () => {
  test('there are cases', () => expect(cases.length).toBe(56))

  test.each(cases.map((each) => [each.id, each] as const))('%s', (_, { input, verdicts }) => {
    for (const { id, settingsRelease } of controllerReleases) {
      const said = holding(verdicts, settingsRelease)
      const { verdict, fields } = validateProperties(id, input.props ?? {}, 'controller')
      expect([id, verdict]).toEqual([id, said?.verdict])
      if (said?.verdict === 'rejected') {
        const refusal = fields.find((field) => field.verdict === 'rejected' && field.key === said.keys?.[0])
        expect([id, refusal?.refusal]).toEqual([id, said.shape])
      }
    }
  })

  test('a value that fails only at its first timer is reported and cannot be run', () => {
    for (const { input, verdicts } of cases)
      for (const { id, settingsRelease } of controllerReleases)
        for (const key of holding(verdicts, settingsRelease)?.later?.keys ?? []) {
          const row = settingOf(id, key, 'controller')
          const problem = row && settingProblem(row, Number(input.props?.[key]), key)
          expect(problem).toMatchObject({ kafka: 'accepts', what: expect.stringContaining('IllegalArgumentException') })
        }
  })
})

describe('the releases that can be selected', () => {
  test('nine releases of a quorum, 3.9 as two', () =>
    expect(controllerReleases.map(({ id }) => id)).toEqual([
      '3.7',
      '3.8',
      '3.9.0',
      '3.9.1',
      '4.0',
      '4.1',
      '4.2',
      '4.3',
      '4.4',
    ]))

  test('each with a note, the others with a reason', () => {
    for (const { id } of controllerReleases) expect(releaseNotesByLab.quorum[id]).toMatch(/^[A-Z].*\.$/)
    for (const { label, reason } of labOf({ lab: 'quorum' }).notOffered) {
      expect(reason).toMatch(/\.$/)
      expect(controllerReleases.map(({ id }) => id)).not.toContain(label)
    }
    expect(releaseNotesByLab.quorum['2.7']).toBeUndefined()
    expect(releaseNotesByLab.client['3.9.0']).toBeUndefined()
  })
})
