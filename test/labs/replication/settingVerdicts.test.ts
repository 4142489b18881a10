import { describe, expect, test } from 'vitest'
import { partitionReleases } from '../../../src/base/kafka/releases.ts'
import { topicSettings } from '../../../src/base/kafka/settings/recorded.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { validateProperties } from '../../../src/base/kafka/settings/validation.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { releaseSwitchValue } from '../../../src/base/scenario/switches.ts'
import { replicationBehaviorOf } from '../../../src/labs/replication/behavior/ofRelease.ts'
import { readGolden } from '../../support/golden.ts'
import { releaseNotesByLab } from '../../support/labParts.ts'

type Range = { from: string; to: string; type: string; default: number; min?: number; in?: string[] }
type Recorded = { from: string; to: string; verdict: string; keys: string[]; shape?: string; unknown?: string[] }
type Case = { id: string; input: { component: string; props: { [key: string]: string } }; verdicts: Recorded[] }

const recorded = JSON.parse(readGolden('settings.json')) as {
  releases: string[]
  components: { [component: string]: { [key: string]: Range[] } }
}

const cases: Case[] = readGolden('config-verdicts.replication.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

const place = (release: string): number => recorded.releases.indexOf(release)

const holding = <T extends { from: string; to: string }>(ranges: readonly T[], release: string): T | undefined =>
  ranges.find(({ from, to }) => place(from) <= place(release) && place(release) <= place(to))

/** The Kafka component that defines a setting. */
const owner = (key: string): string => ({ acks: 'producer', 'request.required.acks': 'old-producer' })[key] ?? 'broker'

const rangesOf = (key: string): Range[] => recorded.components[owner(key)]?.[key] ?? []

test.each(Object.keys(topicSettings))('%s: every range is a recorded one', (key) => {
  const ranges = rangesOf(key).map(({ from, to, type, default: fallback, min, in: words }) => ({
    from,
    to,
    type,
    default: fallback,
    ...(min !== undefined && { min }),
    ...(words && { words }),
  }))
  // Kafka kept the old producer alongside the new one. The lab uses it only for 0.8.1.
  expect(topicSettings[key]).toEqual(key === 'request.required.acks' ? ranges.slice(0, 1) : ranges)
})

test.each(partitionReleases.map(({ id, settingsRelease }) => [id, settingsRelease]))(
  '%s has the defaults and bounds of %s',
  (id, exact) => {
    for (const key of Object.keys(topicSettings)) {
      if (key === 'request.required.acks' && id !== '0.8.1') continue
      const range = holding(rangesOf(key), exact)
      const row = settingOf(id, key, 'topic')
      expect([key, String(row?.default), row?.min]).toEqual([key, String(range?.default), range?.min])
    }
  },
)

describe('validation matches the recordings of each release', () => {
  test('there are cases', () => expect(cases.length).toBeGreaterThan(30))

  test.each(cases.map((each) => [each.id, each] as const))('%s', (_, { input, verdicts }) => {
    for (const { id, settingsRelease } of partitionReleases) {
      const said = holding(verdicts, settingsRelease)
      // Before 4.0, brokers were recorded with ZooKeeper and with KRaft, each for different releases.
      if (said === undefined) continue
      const props = Object.keys(input.props)
      if (props.some((key) => !settingOf(id, key, 'topic'))) {
        // A broker logs an unknown setting and continues, but a topic rejects it. In the lab it cannot be set.
        if (input.component === 'broker') expect([id, said.unknown?.length]).not.toEqual([id, undefined])
        continue
      }
      // Broker-only settings are unknown to a topic.
      if (said.shape === 'name-unknown') continue
      const { verdict, fields } = validateProperties(id, input.props, 'topic')
      expect([id, verdict]).toEqual([id, said.verdict])
      if (said.verdict !== 'rejected') continue
      const shape = fields.find((field) => field.verdict === 'rejected')?.refusal
      // 0.8.2 reports its own range. The short in 0.8 reports no bound.
      expect([id, said.shape === 'out-of-range' ? 'below-minimum' : said.shape]).toEqual([id, shape])
    }
  })
})

test('each release has a note, the others a reason', () => {
  for (const { id } of partitionReleases) expect(releaseNotesByLab.replication[id]).toMatch(/^[A-Z].*\.$/)
  for (const { label, reason } of labOf({ lab: 'replication' }).notOffered) {
    expect(reason).toMatch(/\.$/)
    expect(partitionReleases.map(({ id }) => id)).not.toContain(label)
  }
})

test('each era offers its releases, and 1.1 differs from 0.11 only in keeping the last ISR member', () => {
  const offered = partitionReleases.map(({ id }) => id)
  expect(offered).toEqual(
    expect.arrayContaining(['0.10', '1.0', '1.1', '2.2', '2.8', '3.0', '3.5', '3.8', '4.2', '4.4']),
  )
  expect(['0.11', '1.0', '1.1', '2.1'].map((id) => replicationBehaviorOf(id).lastInSync)).toEqual([
    'stays unless unclean',
    'stays unless unclean',
    'stays',
    'stays',
  ])
  expect({ ...replicationBehaviorOf('1.1'), lastInSync: 'stays unless unclean' }).toEqual(replicationBehaviorOf('0.11'))
  expect(releaseSwitchValue('1.1', 'lastInSync')).toBe('stays')
})
