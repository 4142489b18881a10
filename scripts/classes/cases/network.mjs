// Generates cases for NetworkClient. ClientCase.java and NetworkCase.java describe the fields. Times are in ms.

import { hostTimeline } from './hosts.mjs'
import { byTime } from './random.mjs'

/** @import { Behavior } from './hosts.mjs' */
/** @import { Random, Timed } from './random.mjs' */
/** @typedef {ReturnType<typeof settingsOf>} Settings */

/**
 * Each case has a theme, which makes one situation likely. These are the weights of the hosts' modes.
 * @type {Record<string, Record<string, number>>}
 */
const THEMES = {
  bootstrap: { dark: 8, refuse: 4, up: 6, stall: 2, mute: 2 },
  leader: { dark: 6, refuse: 4, up: 6, stall: 2, mute: 2, auth: 1 },
  requests: { up: 8, mute: 8, deaf: 4, dark: 2 },
  rebootstrap: { dark: 8, refuse: 8, up: 3, stall: 1 },
  simultaneous: { dark: 10, mute: 8, deaf: 4, stall: 2, up: 2 },
  mixed: { dark: 4, refuse: 4, up: 8, stall: 2, mute: 2, deaf: 2, auth: 1 },
}

/** NetworkClient keeps node ids in hash maps, so the ids decide the order of some events. */
const BROKER_IDS = [
  [0, 1, 2, 3, 4, 5],
  [1, 2, 3, 10, 11, 12],
  [0, 11, 22, 101, 7, 17],
]

/** @param {Random} random */
export function networkCase(random) {
  const { chance, int, pick, shuffled, weighted } = random
  const theme = weighted({ bootstrap: 2, leader: 2, requests: 2, rebootstrap: 1, simultaneous: 1, mixed: 2 })
  const settings = settingsOf(random, theme)
  const until = theme === 'requests' ? pick(3000, 6000, 10_000) : pick(4000, 8000, 15_000, 30_000, 60_000)
  const grid = random.grid(pick(1, 50, 100, 250, 500, 1000))
  const time = () => grid(0.6 * until)
  const hosts = hostsOf(random, theme, settings, time)
  const bootstrap = hosts.flatMap(({ boot }) => boot ?? [])
  const brokers = hosts.flatMap(({ broker }) => broker ?? [])
  const knowsBrokers = theme === 'rebootstrap' || chance(0.15)
  const known = knowsBrokers ? brokers : bootstrap
  const isFresh = knowsBrokers || chance({ requests: 1, leader: 0.7, simultaneous: 0.6 }[theme] ?? 0.1)
  const hasLeader = chance({ leader: 1, rebootstrap: 0.3, mixed: 0.3 }[theme] ?? 0)
  const calls = callsOf(random, theme, settings, time, known, [...bootstrap, ...brokers])
  if (knowsBrokers && chance(0.6)) calls.unshift([0, 'update'])
  /** @type {() => Timed} */
  const listing = () => [time() + 1, chance(0.15) ? [] : brokers.filter(() => chance(0.6))]
  return {
    seed: int(1, 1e9),
    until,
    selectOvershootMs: pick(0, 0, 1),
    apiVersions: chance(0.6),
    maxInFlight: pick(1, 2, 5, 5, 100),
    kernelTimeoutMs: pick(500, 1000, 3000, 7000, 15_000, 127_000, null),
    settings,
    hosts,
    metadata: {
      known: knowsBrokers ? 'brokers' : 'bootstrap',
      start: isFresh ? 'fresh' : 'due',
      order: shuffled(known),
      ...(chance(0.2) && { answers: byTime([[0, brokers], ...random.list(1, 2, listing)]) }),
    },
    metadataDraws: pick('once', 'each'),
    offsets: null,
    caller: {
      pollTimeoutMs: pick(null, null, null, 50, 100, 300, 1000, 5000),
      leader: hasLeader ? pick(...known) : null,
    },
    calls,
    polls: true,
  }
}

/**
 * @param {Random} random
 * @param {string} theme
 */
function settingsOf({ chance, pick }, theme) {
  const reconnect = pick(10, 20, 37, 50, 50, 50, 100, 100, 250, 500, 1000)
  const setup = pick(300, 500, 500, 750, 1000, 1000, 2000, 10_000)
  const retry = pick(0, 10, 50, 100, 100, 100, 250, 1000)
  return {
    'reconnect.backoff.ms': reconnect,
    'reconnect.backoff.max.ms': chance(0.4)
      ? reconnect
      : pick(2 * reconnect, 4 * reconnect, 20 * reconnect, 1000, 1000),
    'socket.connection.setup.timeout.ms': setup,
    'socket.connection.setup.timeout.max.ms': Math.floor(setup * pick(1, 1, 2, 3, 12.7)),
    'request.timeout.ms': theme === 'requests' ? pick(400, 500, 700, 1000) : pick(400, 1000, 2000, 5000, 30_000),
    'retry.backoff.ms': retry,
    'retry.backoff.max.ms': chance(0.55) ? retry : pick(4 * retry, 1000, 1000),
    'metadata.max.age.ms': chance(0.5) ? 300_000 : pick(1000, 3000, 10_000),
    'metadata.recovery.strategy': chance(theme === 'rebootstrap' ? 0.7 : 0.35) ? 'rebootstrap' : 'none',
    'metadata.recovery.rebootstrap.trigger.ms': pick(1000, 2500, 5000, 12_000, 300_000),
  }
}

/** @type {(random: Random, theme: string, settings: Settings, time: () => number) => { boot: number | null, broker: number | null }[]} */
function hostsOf(random, theme, settings, time) {
  const { chance, int, list, pick, shuffled } = random
  const ids = shuffled(pick(...BROKER_IDS))
  let bootstrapId = 0
  return list(2, 6, (index) => {
    const role = index === 0 || chance(0.85) ? 'both' : pick('bootstrap', 'broker')
    return {
      boot: role === 'broker' ? null : --bootstrapId,
      broker: role === 'bootstrap' ? null : ids[index],
      ips: chance(0.1) ? int(2, 3) : 1,
      timeline: hostTimeline(random, {
        modes: THEMES[theme],
        changesOften: theme === 'mixed',
        time,
        behavior: (mode) => behaviorOf(random, mode, settings),
      }),
    }
  })
}

/** @type {(random: Random, mode: string, settings: Settings) => Behavior} */
function behaviorOf({ chance, int, near, pick }, mode, settings) {
  if (mode === 'dark') return { mode }
  const responds = mode === 'up' || mode === 'deaf'
  const hasHandshake = mode === 'auth' || ((responds || mode === 'mute') && chance(0.2))
  return {
    mode,
    connectMs: chance(0.06)
      ? near(settings['socket.connection.setup.timeout.ms'])
      : pick(0, 1, 1, 2, 5, 10, 30, 50, 120),
    ...(hasHandshake && { handshakeMs: pick(1, 3, 10, 40, 200) }),
    ...(responds && { replyMs: chance(0.08) ? near(settings['request.timeout.ms']) : pick(1, 1, 2, 5, 20, 60, 150) }),
    ...(responds && chance(0.08) && { apiVersionsMax: int(0, 2) }),
    ...(mode === 'up' && chance(0.1) && { throttleMs: pick(50, 200, 500, 1000) }),
  }
}

/**
 * Most calls go to the nodes that are `known` at the start.
 * @type {(random: Random, theme: string, settings: Settings, time: () => number, known: number[], all: number[]) => Timed[]}
 */
function callsOf({ chance, int, pick, shuffled, weighted }, theme, settings, time, known, all) {
  const timeout = () => (chance(0.7) ? settings['request.timeout.ms'] / pick(1, 1, 1, 2) : pick(300, 1000))
  const delay = () => pick(0, 0, 0, 1)
  /** @type {Timed[]} */
  const calls = []
  if (theme === 'requests') {
    const nodes = shuffled(known).slice(0, int(1, 3))
    const interval = pick(0, 10, 50, 100, 100, 300)
    for (let index = int(1, 11); index >= 0; index--)
      calls.push([index * interval + delay(), 'send', pick(...nodes), timeout()])
  }
  if (theme === 'simultaneous') {
    const at = pick(0, 100, 250, 500)
    const sameTimeout = timeout()
    for (const node of shuffled(known))
      calls.push(chance(0.5) ? [at, 'ready', node] : [at + delay(), 'send', node, sameTimeout])
  }
  for (let left = theme === 'mixed' ? int(2, 8) : int(0, 3); left > 0; left--) {
    const at = time()
    const name = weighted({ send: 7, ready: 4, update: 4, disconnect: 2, close: 1 })
    const node = pick(...(chance(0.8) ? known : all))
    if (name === 'update') calls.push([at, name])
    else calls.push(name === 'send' ? [at, name, node, timeout()] : [at, name, node])
    // Some connections are closed during their setup, or with a request in flight.
    if ((name === 'send' || name === 'ready') && chance(0.2))
      calls.push([at + pick(0, 1, 2, 20, 100, 300), pick('disconnect', 'close'), node])
  }
  return byTime(calls)
}
