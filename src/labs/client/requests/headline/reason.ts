// The line below the headline: what decides in each variant and, if that is the same, what differs.

import { formatResultDuration } from '../../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../../core/text/grammar.ts'
import { letterOf } from '../../../../core/text/letter.ts'
import { code, type RichTextPart, type RichTextParts } from '../../../../core/text/richText.ts'
import type { Trace } from '../../../../core/trace/trace.ts'
import type { ComparedVariant } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { seedOf, worldOf } from '../../../../scenario/variantWorld.ts'
import { settingInForce } from '../../explain/settingValue.ts'
import { asSentence, hasSameText, joinWithAnd } from '../results/phrases.ts'
import { recordIndexOf } from '../results/recordIndex.ts'
import { type Comparison, type Side, worseSide } from './comparison.ts'
import { deciderOf, intervalsOf } from './decider.ts'
import { statusOf } from './records.ts'

export function reasonOf(scenario: Scenario, comparison: Comparison): RichTextParts {
  const [a, b] = comparison.sides
  if (!b) return asSentence(deciderOf(scenario, a, a))
  const [inA, inB] = [deciderOf(scenario, a, b), deciderOf(scenario, b, a)]
  const client = clientDifferences(scenario, a, b)
  const cluster = clusterDifferences(scenario, a, b)
  const differences = [...client, ...(cluster.length > 0 ? [[`their ${formatList(cluster)}`]] : [])]
  const only = differences.length > 0 ? [' The variants differ only in ', ...joinWithAnd(differences), '.'] : []
  if (hasSameText(inA, inB)) {
    const reporter =
      comparison.aspect === 'exception' && [a, b].find(({ exception }) => exception === 'TimeoutException')
    if (reporter && [a, b].some(({ exception }) => exception === 'NetworkException'))
      return ['In both, ', ...inA, `. Only ${labelOf(reporter, reporter === a ? b : a)} reports a timeout.`]
    const late = comparison.aspect === 'time' ? describeLaterDetection(a, b) : ''
    return ['In both, ', ...inA, `.${late}`, ...(late && differences.length > 1 ? [] : only)]
  }
  const [first, second] = [
    [`In ${labelOf(a, b)}, `, ...inA, '.'],
    [`In ${labelOf(b, a)}, `, ...inB, '.'],
  ]
  if (client.length > 0 || a.status === 'stopped' || b.status === 'stopped') return [...first, ' ', ...second]
  return [...(worseSide(comparison) === a ? first : second), ...only]
}

/** Names that are more than a release would crowd the line, so the letters of the bands replace them. */
const labelOf = (side: Side, other: Side): string =>
  [side, other].every(({ name }) => /^(Kafka )?[\d.]+$/.test(name)) ? side.name : `variant ${letterOf(side.index)}`

/** Empty unless late detection explains most of the difference in time. */
function describeLaterDetection(a: Side, b: Side): string {
  const [slow, fast] = a.ms > b.ms ? [a, b] : [b, a]
  const lateMs = (side: Side): number =>
    intervalsOf(side).reduce((sum, { what, from, to }) => (what === 'late' ? sum + to - from : sum), 0)
  if (2 * (lateMs(slow) - lateMs(fast)) <= slow.ms - fast.ms) return ''
  return ` Late detection adds ${formatResultDuration(lateMs(slow))} in ${labelOf(slow, fast)}.`
}

const MAX_NAMED_SETTINGS = 2

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b)

function clientDifferences(scenario: Scenario, a: Side, b: Side): RichTextPart[][] {
  const [first, second] = [a, b].map(({ index }) => scenario.variants[index])
  const keys = new Set([first, second].flatMap(({ config }) => Object.values(config).flatMap(Object.keys)))
  const isSameRelease = first.kafka === second.kafka
  // Setting a key to its default can change another default, as reconnect.backoff.ms does for its maximum.
  const changed = [...keys].filter((key) => {
    const [x, y] = [a, b].map(({ index }) => settingInForce(scenario, index, key))
    return isSameRelease ? differ(x, y) : x?.value !== y?.value
  })
  return [
    ...(isSameRelease ? [] : [['their release']]),
    ...(differ(first.knobs ?? {}, second.knobs ?? {}) ? [['their behavior']] : []),
    ...(changed.length > MAX_NAMED_SETTINGS ? [[`${changed.length} settings`]] : changed.map((key) => [code(key)])),
  ]
}

function clusterDifferences(scenario: Scenario, a: Side, b: Side): string[] {
  const [first, second] = [a, b].map(({ index }) => ({
    ...worldOf(scenario, index),
    'random seed': seedOf(scenario, index),
  }))
  return (['faults', 'latency', 'kernel', 'jitter', 'random seed'] as const).filter((key) =>
    differ(first[key], second[key]),
  )
}

/** Sending such a record again would duplicate it. */
export function describeWrittenFailures(traces: readonly Trace[], variants: readonly ComparedVariant[]): RichTextParts {
  const counts = variants.map(({ index }) => {
    const { batch, written } = recordIndexOf(traces[index])
    return batch.filter((each, record) => statusOf(traces[index], record) === 'failed' && written[each] >= 0).length
  })
  const most = Math.max(...counts)
  if (most === 0) return []
  const where = counts.every((count) => count === most)
    ? ''
    : ` of variant ${letterOf(variants[counts.indexOf(most)].index)}`
  return [` ${formatCount(most, 'failed record')}${where} ${most === 1 ? 'is' : 'are'} in the log.`]
}
