// The limits of transactions, in a producer of either library and in a broker. No lab simulates them, so there are no
// runs and no diffs. Times are in ms.

import type { Section } from '../../analysis/configFiles/types.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { code, type RichText } from '../../base/core/text/richText.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import { numberIn } from '../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { CheckTexts, Configuration } from './check.ts'
import { describeSources } from './frameworkDefaults.ts'
import type { ReportedFinding } from './report.ts'

const ID = 'transactional.id'
const TIMEOUT = 'transaction.timeout.ms'
const MAXIMUM = 'transaction.max.timeout.ms'
const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const EXPIRATION = 'transactional.id.expiration.ms'
const PRODUCER_EXPIRATION = 'producer.id.expiration.ms'

const DEFAULT_MAXIMUM = 900_000
/** The default of both libraries. */
const DEFAULT_TIMEOUT = 60_000

export const maximumTexts: CheckTexts = {
  id: 'transaction-maximum',
  title: 'Transaction timeout and the broker’s maximum',
  problem: 'Brokers can reject the timeout of a transactional producer',
  rule: `The coordinator refuses a transactional producer unless its ${TIMEOUT} is between 1 and the broker’s ${MAXIMUM}.`,
  source: 'TransactionStateManager.validateTransactionTimeoutMs',
}

export const requestTexts: CheckTexts = {
  id: 'transaction-timeout',
  title: 'Transaction timeout and retries',
  problem: 'A transaction can expire while the producer still retries',
  rule: `The coordinator aborts a transaction that is open for longer than ${TIMEOUT}, even if the producer still waits or retries.`,
  source: 'TransactionCoordinator.abortTimedOutTransactions',
}

export const expirationTexts: CheckTexts = {
  id: 'id-expiration',
  title: 'Expiration of producer IDs',
  problem: 'The brokers can forget a producer that is still in use',
  rule: 'The brokers forget a transactional ID, and the sequence numbers of a producer, if the producer has not used them for some time.',
  source: 'TransactionStateManager.shouldExpire; ProducerStateManager.removeExpiredProducers',
}

const setting = (key: string, value: number): RichText[number] => code(`${key}=${value}`)

type Result = Omit<ReportedFinding, 'line'>

/** Other brokers can be in use too, so only a maximum that the file sets is certain. */
function againstMaximum(config: Configuration, timeout: number): Result[] {
  const broker = config.others.find((other) => other.component === 'broker' && MAXIMUM in other.given)
  const maximum = broker ? numberIn(broker, MAXIMUM) : DEFAULT_MAXIMUM
  const common = { ...maximumTexts, keys: [TIMEOUT] }
  const isTransactional = Boolean(config.given[ID])
  const effect = isTransactional
    ? 'the producer fails when it initializes transactions.'
    : 'a producer with a transactional ID fails when it initializes transactions.'
  if (timeout <= 0)
    return [
      {
        ...common,
        severity: isTransactional ? 'broken' : 'notable',
        sentence: ['Brokers reject ', setting(TIMEOUT, timeout), `, so ${effect}`],
        noFix: 'Use a positive value.',
      },
    ]
  const limit = broker
    ? [setting(MAXIMUM, maximum), ' of the broker in this file']
    : ['the broker’s default ', setting(MAXIMUM, maximum), ' (15 min)']
  if (timeout <= maximum)
    return [{ ...common, severity: 'fine', sentence: [setting(TIMEOUT, timeout), ' is within ', ...limit, '.'] }]
  if (!(timeout > maximum)) return []
  return [
    {
      ...common,
      severity: broker && isTransactional ? 'broken' : 'risky',
      sentence: [
        ...[setting(TIMEOUT, timeout), ' is above ', ...limit],
        broker ? `, so ${effect}` : `. Unless your brokers raise that limit, ${effect}`,
      ],
      noFix:
        'Raise the maximum on all brokers, or lower the timeout. The timeout must still be longer than your longest transaction, which in Flink includes a checkpoint and a restart.',
    },
  ]
}

/** librdkafka enforces these relations itself. Those of mere defaults would be a finding in every transactional file. */
function againstRetries(config: Configuration, timeout: number): Result[] {
  const [request, delivery] = [REQUEST, DELIVERY].map((key) => numberIn(config, key))
  const defaults = {
    ...config,
    given: Object.fromEntries(config.defaults?.map(({ key, value }) => [key, value]) ?? []),
  }
  const isChanged = (key: string): boolean => numberIn(config, key) !== numberIn(defaults, key)
  const transaction = setting(TIMEOUT, timeout)
  const common = { ...requestTexts, severity: 'notable' } as const
  if (request >= timeout && [REQUEST, TIMEOUT].some(isChanged))
    return [
      {
        ...common,
        keys: [REQUEST, TIMEOUT],
        sentence: [
          ...[setting(REQUEST, request), ' is not less than ', transaction],
          '. If one request gets no response, the transaction expires before the retry, and the coordinator can abort it.',
          ...describeSources(config, [REQUEST, TIMEOUT]),
        ],
        noFix:
          'A longer transaction timeout leaves time for a retry. After a crash of the producer, consumers with read_committed then wait longer.',
      },
    ]
  if (!(delivery > timeout && isChanged(DELIVERY))) return []
  return [
    {
      ...common,
      keys: [DELIVERY, TIMEOUT],
      sentence: [
        ...[setting(DELIVERY, delivery), ' is above ', transaction],
        `. Retries help only for about ${formatPreciseDuration(timeout)}, because the coordinator then aborts the transaction.`,
        ...describeSources(config, [TIMEOUT]),
      ],
    },
  ]
}

function ofProducer({ entries }: Section, config: Configuration, isJava: boolean): Result[] {
  const { given } = config
  // A framework such as Flink adds the ID itself, so a timeout alone is checked too.
  if (!(given[ID] || TIMEOUT in given) || given['transaction.two.phase.commit.enable']?.trim() === 'true') return []
  if (isJava && compareVersions(config.kafka, '0.11') < 0) return []
  if (entries.some(({ key, hidden }) => key === TIMEOUT && hidden)) return []
  const text = given[TIMEOUT]?.trim() ?? String(DEFAULT_TIMEOUT)
  const timeout = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN
  // The library itself rejects the others.
  if (!(timeout <= INT_MAX && (isJava || timeout >= 1000))) return []
  return [
    ...againstMaximum(config, timeout),
    ...(isJava && given[ID] && timeout > 0 ? againstRetries(config, timeout) : []),
  ]
}

/** Each limit is the default of a client or of the broker that the value conflicts with. */
// biome-ignore format: a row is one line.
const brokerLimits: readonly (readonly [key: string, least: number, texts: CheckTexts, effect: string])[] = [
  [MAXIMUM, DEFAULT_TIMEOUT, maximumTexts, `is below the producer’s default ${TIMEOUT} of 60 s. A transactional producer with that default cannot start.`],
  [EXPIRATION, 3_600_000, expirationTexts, 'is less than 1 h. A producer that has no transaction for this long can fail with INVALID_PRODUCER_ID_MAPPING.'],
  [PRODUCER_EXPIRATION, 120_000, expirationTexts, `is below the Java producer’s default ${DELIVERY} of 120 s. The leader can forget a producer that still retries, and then write a record twice.`],
]

const ofBroker = (config: Configuration): Result[] =>
  brokerLimits.flatMap(([key, least, texts, effect]): Result[] => {
    const value = numberIn(config, key)
    if (!(value > 0 && value < least)) return []
    return [{ ...texts, severity: 'notable', keys: [key], sentence: [setting(key, value), ` ${effect}`] }]
  })

export function transactionFindings(section: Section, config: Configuration, isJava: boolean): ReportedFinding[] {
  const { component, entries } = section
  if (component !== 'producer' && component !== 'broker') return []
  if (section.wrapper && !usesTransactions(section)) return []
  const results = component === 'producer' ? ofProducer(section, config, isJava) : ofBroker(config)
  return results.map((result) => {
    const line = result.keys.map((key) => entries.find((entry) => entry.key === key)?.line).find(Boolean)
    return {
      ...result,
      ...(line && { line }),
      ...(result.severity !== 'fine' && { noRun: 'Transactions are not simulated.' }),
    }
  })
}

/** Returns whether a broker or a producer has a setting that shows the use of transactions. */
export function usesTransactions({ entries, defaults, component, wrapper }: Section): boolean {
  // The replicas of the transaction log do not count, because the sample files of all brokers set them.
  if (component === 'broker')
    return entries.some(({ key }) => [MAXIMUM, EXPIRATION].includes(key) || key.startsWith('transaction.abort.'))
  // The JavaScript client gives a transaction timeout to every producer with a kafkaJS block.
  const settings = wrapper ? entries : [...entries, ...defaults]
  return component === 'producer' && settings.some(({ key }) => key === ID || key === TIMEOUT)
}
