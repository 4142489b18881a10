// Checks whether a record has the time and the retries to outlast a change of leader.

import { MARGIN } from '../../../../analysis/results/remedy.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { INT_MAX } from '../../../../base/kafka/settings/numberLimits.ts'
import { settingOf } from '../../../../base/kafka/settings/settings.ts'
import { releasesOf } from '../../../../base/kafka/verdicts/definitions.ts'
import { numberIn, verdictOf } from '../../../../base/kafka/verdicts/verdict.ts'
import { compareVersions, minorOf } from '../../../../base/kafka/versions.ts'
import { DELIVERY, LINGER, REQUEST } from '../../../../labs/client/requests/presets/parts.ts'
import { describeRetryCondition } from '../../../../labs/shared/client/retryCondition.ts'
import type { Check, CheckResult, Configuration, SettingChange, Setup } from '../../check.ts'
import { brokerFor, failoverTime, hasOneBroker } from '../../cluster.ts'
import { deliveryTimeoutTexts } from '../../rejectionTexts.ts'
import { settingIn } from '../../sentences.ts'
import { changeTo, FIXED, type FixResult, GIVEN, runSmokeTest, runTrial, scenarioOf, withChanges } from '../../trial.ts'
import { numberInForce, valueInForce } from '../../valuesInForce.ts'
import { FIRST_WITH_SETUP_TIMEOUT } from '../client/parts.ts'
import {
  connectionReset,
  describeRecord,
  isDelivered,
  lastRecordOf,
  type RecordResult,
  recordEvidenceOf,
  recordSetup,
  worstRecordOf,
} from './recordTrial.ts'
import { firstCallTest } from './smokeTests.ts'

const RETRIES = 'retries'
const MAX_BACKOFF = 'retry.backoff.max.ms'
const STREAM_INTERVAL = 1000
/** A proposed delivery timeout is a multiple of this. */
const DELIVERY_STEP_MS = 30_000

/** The leader drops all packets, and another broker takes over `lasts` ms later. */
export const failoverSetup = (config: Configuration, lasts = failoverTime(config), every?: number): Setup =>
  recordSetup(config, {
    title: 'The leader goes offline, and another broker takes over',
    lasts,
    ...(every && { every }),
    faults: (at) => [
      { at, kind: 'black hole', node: 0, on: true },
      { at: at + lasts, kind: 'take over', node: 1, on: true },
    ],
  })

const attemptTime = (config: Configuration): number => numberInForce(config, LINGER) + numberInForce(config, REQUEST)

/** Whether the delivery timeout leaves less than a failover after the first attempt. */
const isTight = (config: Configuration): boolean =>
  numberInForce(config, DELIVERY) - attemptTime(config) < failoverTime(config)

const hasDeliveryTimeout = (config: Configuration): boolean => settingOf(config.kafka, DELIVERY) !== undefined

/** Without a delivery timeout, the number of retries is the only limit, so it stays finite. */
const moreRetries = (config: Configuration): SettingChange =>
  hasDeliveryTimeout(config) ? { key: RETRIES } : changeTo(RETRIES, 200)

/**
 * Returns the longest wait of a record in the ordinary failures of a review, in ms. A stalled follower stays in the ISR
 * for up to 1.5 times the lag time. An offline leader costs a failover, a request timeout and a connection attempt in a row.
 */
function longestOrdinaryWait(config: Configuration): number {
  const stallMs = 1.5 * numberIn(brokerFor(config), 'replica.lag.time.max.ms') || 0
  const setupMs = numberInForce(config, 'socket.connection.setup.timeout.ms') || 0
  return Math.max(stallMs, failoverTime(config) + attemptTime(config) + setupMs)
}

/** Returns longer delivery timeouts that outlast those failures with a margin. The default comes first, if it does. */
function longerDeliveries(config: Configuration): SettingChange[] {
  const neededMs = Math.max(MARGIN * longestOrdinaryWait(config), numberInForce(config, DELIVERY) + 1)
  const removal = { key: DELIVERY }
  const defaultMs = numberInForce(withChanges(config, [removal]), DELIVERY)
  const values = [0, 1, 2].map((steps) => (Math.ceil(neededMs / DELIVERY_STEP_MS) + steps) * DELIVERY_STEP_MS)
  const changes = values.map((value) => changeTo(DELIVERY, value))
  return defaultMs >= neededMs ? [removal, ...changes] : changes
}

/**
 * Returns the removal of a request timeout that is longer than send() may block. A longer delivery timeout would leave the
 * producer waiting for an offline leader until its buffer is full.
 */
function shorterAttempts(config: Configuration): SettingChange[] {
  const isTooLong = REQUEST in config.given && numberInForce(config, REQUEST) > numberInForce(config, 'max.block.ms')
  const removal = { key: REQUEST }
  const isDefaultShorter = numberInForce(withChanges(config, [removal]), REQUEST) < numberInForce(config, REQUEST)
  return isTooLong && isDefaultShorter ? [removal] : []
}

/** Says what more retries cost a producer that is not idempotent. */
function retryEvidenceOf(config: Configuration, trial: FixResult<RecordResult>): Partial<CheckResult> {
  const evidence = recordEvidenceOf(trial)
  const changes = trial.fix?.changes ?? []
  const isIdempotent = valueInForce(withChanges(config, changes), 'enable.idempotence') === 'true'
  if (isIdempotent || !changes.some(({ key }) => key === RETRIES)) return evidence
  return { ...evidence, caveat: 'Without idempotence, retries can duplicate or reorder records.' }
}

export const upgradeCheck: Check = {
  ...deliveryTimeoutTexts,
  id: 'M1-upgrade',
  components: ['producer'],
  javaOnly: 'librdkafka does not compare these timeouts.',
  *examine(config) {
    if (!(DELIVERY in config.given) || !hasDeliveryTimeout(config)) return undefined
    const keys = [DELIVERY, REQUEST, LINGER]
    const delivery = settingIn(config, DELIVERY)
    const kafka = releasesOf('producer')
      .filter((release) => compareVersions(release, config.kafka) > 0)
      .find((release) => verdictOf({ ...config, kafka: release }).rejections.some(({ shape }) => shape === 'X2'))
    if (kafka === undefined) {
      const sentence = [delivery, ` is at least linger.ms + request.timeout.ms (${attemptTime(config)}).`]
      return { severity: 'fine', keys, sentence }
    }
    const sum = Math.min(attemptTime({ ...config, kafka }), INT_MAX)
    const changes = [changeTo(DELIVERY, sum)]
    const fixed = withChanges({ ...config, kafka }, changes)
    const name = `Kafka ${minorOf(kafka)}`
    const test = firstCallTest('producer')
    const after = yield* runSmokeTest(test, fixed)
    return {
      severity: 'notable',
      problem: `${name} will reject this delivery timeout`,
      keys,
      sentence: [
        delivery,
        ` is valid now, but ${name} and newer reject it. In those releases, linger.ms + request.timeout.ms is ${sum}.`,
      ],
      scenario: scenarioOf(test, { [GIVEN]: config, [`${FIXED} on ${name}`]: fixed }),
      fix: { changes, verifiedBy: after?.works ? 'run' : 'verdict' },
      withFix: [`${name} accepts the value.`, after ? ` ${after.statement}` : ''],
    }
  },
}

export const retryTimeCheck: Check = {
  id: 'M2',
  title: 'Time for a retry',
  problem: 'The producer has no time to retry a record after the leader goes offline',
  rule: 'If a request gets no response, the producer retries only after request.timeout.ms, and only if delivery.timeout.ms has not expired. If you do not set delivery.timeout.ms, Kafka raises it to at least linger.ms + request.timeout.ms, which is the time for one attempt.',
  source: 'KafkaProducer.configureDeliveryTimeout, KIP-91',
  components: ['producer'],
  javaOnly:
    'In librdkafka, a request times out together with its oldest record. The check "Leader failover" covers that.',
  *examine(config) {
    if (hasOneBroker(config)) return undefined
    if (!hasDeliveryTimeout(config) || numberInForce(config, RETRIES) === 0 || valueInForce(config, 'acks') === '0')
      return undefined
    const trial = yield* runTrial(config, {
      ...failoverSetup(config, 0),
      measure: lastRecordOf,
      avoids: ['failed', 'pending', 'unwritten'],
      candidates: [...shorterAttempts(config), ...longerDeliveries(config)].map((change) => [change]),
      mayReset: true,
    })
    if (!trial) return undefined
    const isFine = isDelivered(trial.before)
    if (!isFine && !(isTight(config) && trial.before.endedBy === DELIVERY)) return undefined
    const delivery = settingIn(config, DELIVERY)
    return {
      severity: isFine ? 'fine' : 'notable',
      keys: [DELIVERY, REQUEST, LINGER],
      sentence: [
        ...(DELIVERY in verdictOf(config).effective
          ? ['Kafka raises the default to ', delivery, ', which']
          : [delivery]),
        ` leaves ${isFine ? 'enough' : 'too little'} time for a retry after `,
        settingIn(config, REQUEST),
        `. If the leader goes offline and another broker takes over immediately, a record ${describeRecord(trial.before)}.`,
      ],
      ...retryEvidenceOf(config, trial),
    }
  },
}

/**
 * librdkafka does not count a retry after NOT_LEADER_OR_FOLLOWER (rd_kafka_handle_Produce_error), and a single broker has
 * no change of leader.
 */
const retriesAfterReset = (config: Configuration): boolean => config.librdkafka !== undefined || hasOneBroker(config)

/** The run, and the name of its fault. */
function faultThatUsesRetries(config: Configuration): readonly [Setup, string] {
  if (retriesAfterReset(config)) return [connectionReset(config), 'a connection reset']
  const longest = hasDeliveryTimeout(config) ? Math.ceil(numberInForce(config, DELIVERY) / 2) : Infinity
  const lasts = Math.min(failoverTime(config), longest)
  const setup = recordSetup(config, {
    title: 'The broker returns errors during a change of leader',
    lasts,
    faults: (at) => [
      { at, until: at + lasts, kind: 'answer error', error: 'NOT_LEADER_OR_FOLLOWER', node: 0, on: true },
    ],
  })
  return [setup, `a leader change of ${formatDuration(lasts)}`]
}

function describeThreshold(config: Configuration): string {
  const hasMaxBackoff = settingOf(config.kafka, MAX_BACKOFF) !== undefined
  return describeRetryCondition({
    retries: numberInForce(config, RETRIES),
    backoffMs: numberInForce(config, 'retry.backoff.ms'),
    maxBackoffMs: hasMaxBackoff ? numberInForce(config, MAX_BACKOFF) : undefined,
  })
}

export const retriesCheck: Check = {
  id: 'M3',
  title: 'Number of retries',
  problem: 'A record runs out of retries during a change of leader',
  rule: 'A record fails when no retry is left or delivery.timeout.ms expires, whichever comes first. After an error response, the producer waits only for the retry backoff, so it can use up its retries quickly.',
  source: 'Sender.canRetry, KIP-91',
  components: ['producer'],
  *examine(config) {
    if (valueInForce(config, 'acks') === '0') return undefined
    const keys = [RETRIES]
    if (numberInForce(config, RETRIES) === INT_MAX)
      return { severity: 'fine', keys, sentence: ['The number of retries is practically unlimited.'] }
    const isBounded = hasDeliveryTimeout(config)
    const [setup, fault] = faultThatUsesRetries(config)
    const trial = yield* runTrial(config, {
      ...setup,
      measure: lastRecordOf,
      avoids: ['failed', 'pending', 'unwritten'],
      candidates: [[moreRetries(config)], [changeTo(RETRIES, 2000)]],
      mayReset: true,
    })
    if (!trial) return undefined
    const { before } = trial
    const isExhausted = before.endedBy === RETRIES
    if (!isExhausted && !isDelivered(before)) return undefined
    // A reset fails the record without a wait, so the picture shows no time either.
    const outcome =
      isExhausted && retriesAfterReset(config) ? `fails with ${before.outcome} after` : `${describeRecord(before)} and`
    return {
      severity: isExhausted ? 'risky' : 'fine',
      ...(retriesAfterReset(config) && {
        problem: 'The producer does not retry a record after it loses its connection',
      }),
      keys,
      sentence: [
        ...(isExhausted && !retriesAfterReset(config) ? [`${describeThreshold(config)}. `] : []),
        settingIn(config, RETRIES),
        ` ${isExhausted ? 'is not enough' : 'is enough'} for ${fault}. `,
        `A record ${outcome} ${formatCount(before.attempts, 'attempt')}`,
        ...(isExhausted && isBounded && !config.unresolved?.includes(DELIVERY)
          ? [', before ', settingIn(config, DELIVERY), ' expires.']
          : ['.']),
        // KafkaSink.writeMessageToKafka.
        ...(isExhausted && config.framework === 'quarkus' && numberInForce(config, RETRIES) > 0
          ? [
              ' If you set the retries on a channel, SmallRye then resends the record that many times. The simulation leaves this out.',
            ]
          : []),
      ],
      ...retryEvidenceOf(config, trial),
    }
  },
}

function failoverCandidates(config: Configuration): SettingChange[][] {
  const acks = valueInForce(config, 'acks') === '0' ? [changeTo('acks', 'all')] : []
  const retries = numberInForce(config, RETRIES) === 0 ? [moreRetries(config)] : []
  const needed = [...acks, ...retries]
  const longer = [...shorterAttempts(config), ...longerDeliveries(config)].map((change) => [...needed, change])
  // librdkafka rejects a delivery timeout above transaction.timeout.ms. Such a producer can detect the failure sooner.
  const sooner =
    config.librdkafka && numberInForce(config, REQUEST) > 20_000 ? [[...needed, changeTo(REQUEST, 20_000)]] : []
  return [...(needed.length > 0 ? [needed] : []), ...longer, ...sooner]
}

export const failoverCheck: Check = {
  id: 'failover',
  title: 'Leader failover',
  problem: 'A record does not reach the new leader after a failover',
  rule: 'The producer notices that the leader is offline when a request or a connection attempt times out. It then updates its metadata. The record reaches the new leader only if its delivery timeout has not expired and a retry is left.',
  source: 'NetworkClient.handleTimedOutRequests, KIP-91',
  components: ['producer'],
  *examine(config) {
    if (hasOneBroker(config)) return undefined
    const attempt = (every?: number) =>
      runTrial(config, {
        ...failoverSetup(config, failoverTime(config), every),
        measure: every ? worstRecordOf : lastRecordOf,
        avoids: ['failed', 'pending', 'unwritten'],
        candidates: failoverCandidates(config),
        mayReset: true,
        upgrades: [FIRST_WITH_SETUP_TIMEOUT],
      })
    const single = yield* attempt()
    if (!single) return undefined
    // Each further record starts a new poll of up to request.timeout.ms, so the producer can notice a timeout late.
    const stream = isDelivered(single.before) && isTight(config) ? yield* attempt(STREAM_INTERVAL) : undefined
    const trial = stream && !isDelivered(stream.before) ? stream : single
    const { before } = trial
    const isFine = isDelivered(before)
    const key = before.outcome === 'ok' ? 'acks' : before.endedBy
    const blamed = isFine || key === undefined ? [] : [key]
    // Such a record expires before any other broker can take over, however soon the producer notices the failure.
    const outlastsNoFailover = key === DELIVERY && numberInForce(config, DELIVERY) <= failoverTime(config)
    const severityOfFailure = outlastsNoFailover ? 'risky' : 'notable'
    return {
      severity: isFine ? 'fine' : severityOfFailure,
      keys: [...new Set([...blamed, DELIVERY, REQUEST])],
      sentence: [
        `If the leader goes offline and another broker takes over after ${formatDuration(failoverTime(config))}, ${trial === single ? 'a record' : 'one record in a stream of one record per second'} ${describeRecord(before)}`,
        ...blamed.flatMap((each) => [', because of ', settingIn(config, each)]),
        '.',
      ],
      ...retryEvidenceOf(config, trial),
    }
  },
}
