// The laws of what a run of librdkafka says: its own settings with the values in force, its own errors, and its own source.

import { describe, expect, test } from 'vitest'
import { correctionsSince } from '../../../src/analysis/export/corrections.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { memoize } from '../../../src/base/core/memoize.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { clientRoles } from '../../../src/base/kafka/clients.ts'
import { ACK_TIMEOUT_KEY } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { effectiveValueOf } from '../../../src/base/kafka/settings/validation.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { nthScenario, withAcceptedSettings } from '../../support/ordinaryScenarios.ts'
import { withTable } from '../../support/results.ts'
import { runOf } from '../../support/run.ts'
import { type RunText, textsOfRun, textsOfVariant } from '../../support/runTexts.ts'
import { sampledRuns } from '../../support/sample.ts'

const withClient = (scenario: Scenario, variant: number, client: 'java' | 'librdkafka'): Scenario =>
  clientRoles.reduce((each, role) => setClient(each, variant, role, client), scenario)

/** The first variant of a generated scenario with librdkafka, and the same variant with the Java client beside it. */
function pairOf(scenario: Scenario): Scenario {
  const [first] = scenario.variants
  const both = { ...scenario, variants: [first, { ...first, name: 'beside' }] }
  return parse(withAcceptedSettings(withClient(withClient(both, 0, 'librdkafka'), 1, 'java')), { onWarning() {} })
}

const CASES = { client: 8, requests: 10, failover: 5 }
const cases = Object.entries(CASES).flatMap(([lab, count]) =>
  arrayOf(sampledRuns(count), (n): [string, Scenario] => [`${lab} ${n}`, pairOf(nthScenario(n, lab))]),
)

const textsOf = memoize((pair: Scenario): RunText[] => [
  ...textsOfVariant(runOf(pair), 0),
  // A row of a Markdown table states a value too.
  ...textsOfRun(withTable(runOf(variantAlone(pair, 0)))).map((each) => ({
    ...each,
    // A link keeps the Java client's values for the user's return to that client, and has the stored key of the ack timeout.
    text: each.text.replace(/^\| `([a-z.]+)` \| /, '$1=').replace(/&v\d\.(parked|topic)\.[^&]+/g, ''),
  })),
])

/** What only the Java clients have. A broker's class or KIP is no flaw, because the brokers are the same. Nor is the name of their release. */
const ofJava = new RegExp(
  [
    /max\.block\.ms|delivery\.timeout\.ms|buffer\.memory|metadata\.max\.age\.ms|fetch\.max\.wait\.ms|default\.api\.timeout/,
    /setup\.timeout\.max\.ms|max\.poll\.records|networkaddress|metadata\.fetch\.timeout/,
    /[a-z]Exception|\bjava\.|JVM|\bsend\(\)|commitSync|[Ff]uture\b|[Aa]ccumulator|leastLoadedNode|\bSender\b|\bSelector\b/,
    /NetworkClient|Kafka(Producer|Consumer|Channel)|ClusterConnectionStates|\bMetadata\.[a-z]|ProducerBatch|BufferPool/,
    /\b([Rr]equest|[Dd]elivery) timeout|topic\.request\.timeout\.ms/,
    /\b(DISCONNECTED|CONNECTING|CHECKING_API_VERSIONS|READY)\b/,
    /InFlightRequests|Abstract(Coordinator|Fetch)\b|ConsumerCoordinator|\bHeartbeat\.[a-z]|onPartitionsLost|KIP-(19|91|144|601)\b(?! draft)/,
  ]
    .map(({ source }) => source)
    .join('|'),
)

/** librdkafka's request.timeout.ms is how long a leader waits for its followers. */
const isJavasRequestTimeout = (text: string): boolean =>
  /(?<![.\w])request\.timeout\.ms(?!=)/.test(text) && !/follower/.test(text)

/** The stored keys that a name can stand for. */
const keysNamed = (name: string): string[] =>
  name === 'request.timeout.ms' ? [ACK_TIMEOUT_KEY] : [name, `consumer.${name}`]

const listOf = (texts: readonly RunText[]): string[] => [
  ...new Set(texts.map(({ output, text }) => `${output}: ${text}`)),
]

describe.each(cases)('%s', (_, pair) => {
  test('names nothing that only the Java client has', () => {
    expect(listOf(textsOf(pair).filter(({ text }) => ofJava.test(text) || isJavasRequestTimeout(text)))).toEqual([])
  })

  test('states the values in force, and whose defaults they are', () => {
    const component = componentOf(pair.world.workload)
    const isFalse = ([, name, value, ofKafka]: string[]): boolean => {
      const found = keysNamed(name).flatMap((key) => effectiveValueOf(pair.variants[0], key, component) ?? [])
      const isRight = (each) => String(each.value) === value && !(ofKafka && each.origin.includes('librdkafka'))
      return found.length > 0 && !found.some(isRight)
    }
    // The help of a timer and the text of a rule explain other values too.
    const stated = textsOf(pair).filter(({ output }) => !/^(help|rule)/.test(output))
    const values = /(?<![.\w])([a-z][a-z.]+)=(-?\d+)( default of Kafka)?/g
    expect(listOf(stated.filter(({ text }) => [...text.matchAll(values)].some(isFalse)))).toEqual([])
  })

  test('says once that it follows recordings, and only of librdkafka', () => {
    const notes = notesOf(runOf(pair), [0, 1]).filter(({ text }) =>
      toPlainText(text).includes('does not match them exactly'),
    )
    expect(notes.map(({ variants }) => variants)).toEqual([[0]])
  })

  test('has a corrected rule, which the Java client beside it lacks', () => {
    const isCorrected = (variant: number) =>
      correctionsSince(0, pair, [variant]).some(({ id }) => id === 'librdkafka-rules')
    expect([0, 1].map(isCorrected)).toEqual([true, false])
  })
})
