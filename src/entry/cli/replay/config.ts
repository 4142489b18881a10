// Replays a configuration in every recorded release. Compares every field of the verdict except Kafka's message.

import { readProperties } from '../../../analysis/configFiles/syntax/properties.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import { hasConfigDef } from '../../../base/kafka/verdicts/judgment.ts'
import { recordedReleases } from '../../../base/kafka/verdicts/recorded.ts'
import { configComponents, type GivenConfig, type Settings } from '../../../base/kafka/verdicts/types.ts'
import { valueIn, verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import { canonicalJson, type Difference, type Recording } from './recording.ts'
import { fieldsOf, listOf, object, oneOf, optional, satisfying, text } from './shape.ts'

type Input = Pick<GivenConfig, 'component' | 'base' | 'unset'> & { readonly props?: Settings; readonly text?: string }
type Range = { readonly from: string; readonly to: string; readonly kafkaMessage?: string }

const releasesIn = (from: unknown, to: unknown): readonly string[] =>
  recordedReleases.slice(recordedReleases.indexOf(String(from)), recordedReleases.indexOf(String(to)) + 1)

const configCase = object({
  input: object({
    component: oneOf(configComponents),
    base: oneOf(['plain', 'zk', 'kraft', 'kraft-broker', 'kraft-controller']),
    props: optional(fieldsOf(text)),
    text: optional(text),
    unset: optional(listOf(text)),
  }),
  verdicts: listOf(object({ from: oneOf(recordedReleases), to: oneOf(recordedReleases), verdict: text })),
})

const coversReleases = satisfying(
  (ranges) =>
    Array.isArray(ranges) && ranges.length > 0 && ranges.every(({ from, to }) => releasesIn(from, to).length > 0),
  'ranges of at least 1 release',
)

export const validateConfigCase = (recording: Recording): string | undefined =>
  configCase(recording, '') ?? coversReleases(recording.verdicts, 'verdicts')

/** Numbers and booleans as the recordings write them. A number that a double cannot hold stays text. */
function typed([key, value]: readonly [string, string]): readonly [string, unknown] {
  if (value === 'true' || value === 'false') return [key, value === 'true']
  return [key, Number.isSafeInteger(Number(value)) ? Number(value) : value]
}

/**
 * Whether the recordings hold this wait. They lack the retry backoff of an admin client, which has no Metadata. With
 * group.protocol=consumer, they lack the waits of the NetworkClient, which only the background thread holds.
 */
function isObserved(config: GivenConfig, wait: string): boolean {
  if (config.component === 'admin') return wait !== 'retry'
  const protocol = definitionOf(config.component, config.kafka, 'group.protocol') && valueIn(config, 'group.protocol')
  return protocol?.toLowerCase() !== 'consumer' || wait === 'retry'
}

/** The verdict in the format of the recordings. */
function asRecorded(config: GivenConfig): object {
  const { verdict, rejections, effective, constant, unknown, warns, later } = verdictOf(config)
  if (verdict === 'rejected') {
    const { stage, exception, keys, shape } = rejections[0]
    // Without a ConfigDef, the recordings recognize only the keys of the case in a message.
    const isRecognized = (key: string) => hasConfigDef(config) || key in config.given || config.unset?.includes(key)
    return { verdict, stage, exception, keys: keys.filter(isRecognized), shape }
  }
  const waits = Object.entries(constant).filter(([wait]) => isObserved(config, wait))
  const parts = Object.entries({
    effective: Object.fromEntries(Object.entries(effective).map(typed)),
    constant: Object.fromEntries(waits.map(typed)),
    unknown: [...unknown].sort(),
    warns: warns.map(({ id }) => id).sort(),
    later: later ? { stage: later.stage, exception: later.exception, keys: later.keys } : {},
  })
  return { verdict, ...Object.fromEntries(parts.filter(([, part]) => Object.keys(part).length > 0)) }
}

export function replayConfig(recording: Recording): Difference | undefined {
  const { props, text: file, ...input } = recording.input as Input
  const given = props ?? Object.fromEntries(readProperties(file ?? '').entries.map(({ key, value }) => [key, value]))
  for (const [index, range] of (recording.verdicts as readonly Range[]).entries()) {
    const { from, to, kafkaMessage: _, ...expected } = range
    const expectedJson = canonicalJson(expected)
    // Sorting the fields is slow, and most releases repeat the verdict before them.
    let matched = ''
    for (const kafka of releasesIn(from, to)) {
      const got = asRecorded({ ...input, kafka, given })
      const json = JSON.stringify(got)
      if (json === matched) continue
      matched = json
      if (canonicalJson(got) !== expectedJson) return { what: 'verdicts', index, expected: { kafka, ...expected }, got }
    }
  }
  return undefined
}
