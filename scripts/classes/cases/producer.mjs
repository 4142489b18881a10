// Generates cases for the Sender. ClientCase.java and ProducerCase.java describe the fields. Times are in ms.

import { hostTimeline } from './hosts.mjs'
import { byTime } from './random.mjs'

/** @import { Behavior } from './hosts.mjs' */
/** @import { Random, Timed } from './random.mjs' */
/** @typedef {ReturnType<typeof settingsOf>} Settings */
/** @typedef {{ theme: string, settings: Settings, until: number, ids: number[], partitions: number, time: (max: number) => number }} Outline */

const MAX_RETRIES = 2 ** 31 - 1
const NOT_LEADER_OR_FOLLOWER = 6
const OTHER_ERRORS = { REQUEST_TIMED_OUT: 7, INVALID_TOPIC_EXCEPTION: 17, NOT_ENOUGH_REPLICAS: 19 }

/**
 * Each case has a theme, which makes one situation likely. These are the weights of the brokers' modes.
 * `slow` is `up` with Produce responses that take about as long as a timeout.
 * @type {Record<string, Record<string, number>>}
 */
const THEMES = {
  noResponse: { mute: 8, hang: 6, up: 4 },
  slow: { slow: 10, up: 2 },
  fewRetries: { mute: 6, hang: 4, slow: 4, refuse: 2 },
  unreachable: { dark: 10, up: 3 },
  refused: { refuse: 10, up: 2, mute: 1 },
  newLeader: { up: 14, slow: 1, refuse: 1, mute: 1 },
  close: { mute: 4, slow: 4, up: 2, refuse: 2, dark: 2, hang: 2 },
  bootstrap: { up: 8, mute: 2, refuse: 2, dark: 2 },
  mixed: { up: 4, mute: 2, hang: 2, slow: 4, dark: 2, refuse: 2 },
}

/** @param {Random} random */
export function producerCase(random) {
  const { chance, int, list, pick, shuffled } = random
  const theme = pick(...Object.keys(THEMES), 'newLeader', 'noResponse', 'fewRetries')
  const settings = settingsOf(random, theme)
  const until = pick(3000, 5000, 8000)
  const ids = list(theme === 'newLeader' ? 2 : 1, 3, (index) => index)
  const bootstrapIds = shuffled(ids.map((id) => -1 - id))
  const outline = { theme, settings, until, ids, partitions: int(1, 3), time: random.grid(pick(1, 10, 50, 100, 250)) }
  const bootstraps = theme === 'bootstrap' || chance(0.06)
  const sends = sendsOf(random, outline)
  const timeline = () =>
    hostTimeline(random, {
      modes: THEMES[theme],
      changesOften: theme === 'mixed',
      time: () => outline.time(0.6 * until) + 1,
      behavior: (mode) => behaviorOf(random, mode, settings),
    })
  return {
    seed: int(1, 1e9),
    until,
    selectOvershootMs: pick(0, 0, 1),
    apiVersions: chance(0.35),
    kernelTimeoutMs: pick(500, 1000, 3000, 127_000, null),
    settings,
    partitions: outline.partitions,
    recordsPerBatch: pick(null, null, null, 1, 1, 2, 3),
    brokers: ids.map((id) => ({ id, boot: bootstrapIds[id], timeline: timeline() })),
    metadata: { start: bootstraps ? 'bootstrap' : 'fresh', order: shuffled(bootstraps ? bootstrapIds : ids) },
    leaders: leadersOf(random, outline),
    metadataLagMs: pick(0, 0, 0, 50, 200, 500),
    onlyRequestedTopics: true,
    errors: errorsOf(random, outline),
    retryDraws: pick('once', 'each'),
    offsets: null,
    calls: bootstraps ? sends : withFlushAndClose(random, outline, sends),
    polls: true,
  }
}

/**
 * Idempotence needs acks=all and retries.
 * @param {Random} random
 */
export function idempotentCase(random) {
  const { settings, ...rest } = producerCase(random)
  return { ...rest, idempotence: true, settings: { ...settings, acks: -1, retries: settings.retries || MAX_RETRIES } }
}

/**
 * @param {Random} random
 * @param {string} theme
 */
function settingsOf({ chance, pick }, theme) {
  const fewRetries = theme === 'fewRetries'
  const request = fewRetries ? pick(100, 200, 300, 300, 500) : pick(300, 500, 500, 700, 1000, 1000, 2000)
  const linger = chance(0.5) ? 0 : pick(5, 20, 100, 300)
  const delivery = Math.ceil((request + linger) * (fewRetries ? 10 : pick(1, 1, 1, 1.5, 2, 2, 2.7, 4))) + pick(0, 0, 1)
  const reconnect = pick(20, 50, 50, 50, 100, 100, 250)
  const retry = chance(0.5) ? 100 : pick(20, 37, 50, 250)
  const setup = theme === 'unreachable' ? pick(200, 300, 500, 1000, request) : pick(500, 1000, 2000, 10_000)
  return {
    acks: chance(0.05) ? 0 : pick(1, 1, -1),
    retries: fewRetries ? pick(0, 1, 1, 2, 2) : pick(0, 1, 2, 3, 5, MAX_RETRIES, MAX_RETRIES, MAX_RETRIES),
    'request.timeout.ms': request,
    'delivery.timeout.ms': chance(theme === 'newLeader' ? 0.6 : 0.1) ? 120_000 : delivery,
    'retry.backoff.ms': retry,
    'retry.backoff.max.ms': chance(0.75) ? retry : pick(4 * retry, 1000),
    'linger.ms': linger,
    'max.in.flight.requests.per.connection': pick(1, 1, 2, 5, 5, 5, 5),
    'max.block.ms': pick(500, 1500, 60_000, 60_000),
    'metadata.max.age.ms': chance(0.7) ? 300_000 : pick(700, 2000),
    'reconnect.backoff.ms': reconnect,
    'reconnect.backoff.max.ms': chance(0.7) ? reconnect : pick(4 * reconnect, 1000),
    'socket.connection.setup.timeout.ms': setup,
    'socket.connection.setup.timeout.max.ms': chance(0.7) ? setup : 3 * setup,
    'metadata.recovery.strategy': chance(0.85) ? 'none' : 'rebootstrap',
    'metadata.recovery.rebootstrap.trigger.ms': 300_000,
  }
}

/** @type {(random: Random, mode: string, settings: Settings) => Behavior} */
function behaviorOf({ chance, near, pick }, mode, settings) {
  if (mode === 'dark') return { mode }
  const {
    'request.timeout.ms': request,
    'delivery.timeout.ms': delivery,
    'socket.connection.setup.timeout.ms': setup,
  } = settings
  const connectMs = chance(0.12) ? near(pick(delivery, setup)) : pick(0, 0, 1, 1, 2, 5, 20, 60)
  if (mode === 'refuse' || mode === 'mute') return { mode, connectMs }
  const replyMs = pick(1, 1, 2, 3, 5, 20, 50)
  if (mode === 'hang') return { mode, connectMs, replyMs }
  const produceMs =
    mode === 'slow'
      ? pick(near(request), near(delivery), Math.floor(request * pick(0.7, 1.5, 2)))
      : pick(replyMs, replyMs, 10, 40, 150)
  return { mode: 'up', connectMs, replyMs, produceMs }
}

/** @type {(random: Random, outline: Outline) => unknown[][]} */
function leadersOf({ chance, list, pick }, { theme, until, ids, partitions, time }) {
  const leader = () => (chance(0.1) ? null : pick(...ids))
  const first = Array.from({ length: partitions }, leader)
  let at = 0
  const change = () => {
    at += 1 + time(theme === 'newLeader' ? 400 : 0.3 * until)
    return [at, first.map((initial) => (chance(0.75) ? leader() : initial))]
  }
  if (theme === 'newLeader') return [[0, first], ...list(1, 3, change)]
  return chance(0.25) ? [[0, first], change()] : [[0, first]]
}

/** @type {(random: Random, outline: Outline) => number[][]} */
function errorsOf({ chance, list, pick }, { theme, until, ids, time }) {
  if (!chance(theme === 'newLeader' || theme === 'mixed' ? 0.6 : 0.15)) return []
  return list(1, 2, () => {
    const from = time(theme === 'newLeader' ? 500 : 0.4 * until)
    const code = chance(0.5) ? NOT_LEADER_OR_FOLLOWER : pick(...Object.values(OTHER_ERRORS))
    return [from, from + pick(1, 10, 50, 300, 1000, until), pick(...ids), code]
  })
}

/** @type {(random: Random, outline: Outline) => Timed[]} */
function sendsOf({ chance, int, list, pick }, { theme, settings, until, partitions, time }) {
  const { 'request.timeout.ms': request, 'linger.ms': linger } = settings
  const interval =
    theme === 'newLeader' ? pick(50, 100, 200, 300) : pick(0, 1, 10, 50, 100, 300, linger, request / 2, request)
  const start = chance(0.6) ? 0 : time(200)
  return byTime(
    list(1, 8, (index) => [
      Math.min(until - 1, start + index * interval + pick(0, 0, 0, 1)),
      'send',
      int(0, partitions - 1),
    ]),
  )
}

/** @type {(random: Random, outline: Outline, sends: Timed[]) => Timed[]} */
function withFlushAndClose({ chance, pick }, { theme, settings }, sends) {
  const { 'request.timeout.ms': request, 'linger.ms': linger } = settings
  const [lastSendAt] = sends[sends.length - 1]
  const time = () => (chance(0.2) ? Math.floor(lastSendAt / 2) : lastSendAt + pick(0, 1, linger, 50, request))
  const [flushAt, closeAt] = [time(), time()].sort((a, b) => a - b)
  const calls = [...sends]
  if (chance(0.15)) calls.push([flushAt, 'flush'])
  if (theme === 'close' || chance(0.08)) {
    calls.push([closeAt, 'close', pick(null, null, 0, 1, 500, request / 2, request, 2 * request)])
    if (chance(0.3)) calls.push([closeAt + pick(1, 100), 'send', 0])
  }
  return byTime(calls)
}
