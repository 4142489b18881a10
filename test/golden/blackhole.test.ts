// Recordings of real Java producers on a real kernel, with bootstrap servers that drop all packets. The duration of
// each attempt and the wait after it must be within the model's range over many seeds.

import { expect, test } from 'vitest'
import { kindOf, subjectOf, type Trace, timeOf } from '../../src/base/core/trace/trace.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { CLOSE, CONNECT, KERNEL_TIMEOUT } from '../../src/simulation/client/trace/events.ts'
import { readGolden } from '../support/golden.ts'
import { run, runInputOf } from '../support/run.ts'
import doubted from './doubted.json' with { type: 'json' }

type Attempt = { readonly broker: number; readonly start_ms: number; readonly end_ms: number; readonly outcome: string }
type Recorded = {
  readonly client: string
  readonly config: { readonly [key: string]: number }
  readonly brokers: readonly ('dark' | 'live')[]
  readonly repeat: number
  readonly end_ms: number
  readonly sysctl?: { readonly [key: string]: number }
  readonly attempts: readonly Attempt[]
}

const releases: { readonly [client: string]: string } = {
  'kafka-clients (Java) 2.6.3': '2.6',
  'kafka-clients (Java) 2.7.2': '2.7',
}
const all: Recorded[] = JSON.parse(readGolden('clients-blackhole.json')).traces
const traces = all.filter(({ client }) => Object.hasOwn(releases, client))

/** The tolerance in ms, for socket sampling and JVM startup. */
const GIVE_OR_TAKE = 150
const SEEDS = 1000

type Stretch = {
  readonly what: 'attempt' | 'pause'
  readonly kind: string
  readonly ms: number
  readonly index: number
}
type Range = { readonly least: number; readonly most: number }

/** The scenario of a recording, in which all brokers drop packets. Each seed uses a different timer wheel phase. */
function questionOf({ client, config, brokers, sysctl = {} }: Recorded, until: number, seed: number): Scenario {
  const kafka = releases[client] ?? ''
  return {
    v: 1,
    lab: 'client',
    title: client,
    seed,
    until,
    world: {
      nodes: brokers.map((_, i) => ({ name: `broker ${i}`, bootstrap: true, addresses: 1 })),
      kernel: {
        release: '6.15',
        synRetries: sysctl.tcp_syn_retries ?? 6,
        linearTimeouts: sysctl.tcp_syn_linear_timeouts ?? 4,
        wheel: { hz: 250, phase: (seed * 37) % 4096 },
      },
      latency: 0,
      service: 0,
      jitter: true,
      selectOvershootMs: 1,
      faults: brokers.map((_, node) => ({ at: 0, kind: 'black hole', node, on: true })),
      workload: { kind: 'send' },
    },
    variants: [{ name: kafka, kafka, config: { producer: config } }],
  }
}

/**
 * Groups attempts by the number of earlier attempts to the same broker, which determines the setup timeout. Without a
 * setup timeout there is only one group: an attempt's timer wheel phase depends on CPU time, which is not modeled.
 */
const kindOfAttempt = (client: string, before: number): string =>
  client.endsWith('2.6.3') ? 'any' : `after ${before} of its broker`

type Tried = { readonly broker: number; readonly from: number; readonly to: number; readonly over: boolean }

/** How long each attempt lasted, and the pause before the next. */
function stretchesOf(client: string, attempts: readonly Tried[]): Stretch[] {
  const tried = new Map<number, number>()
  return attempts.flatMap(({ broker, from, to, over }, index): Stretch[] => {
    const before = tried.get(broker) ?? 0
    tried.set(broker, before + 1)
    const kind = kindOfAttempt(client, before)
    const next = attempts[index + 1]
    if (!over) return []
    const attempt: Stretch = { what: 'attempt', kind, ms: to - from, index }
    return next ? [attempt, { what: 'pause', kind, ms: next.from - to, index }] : [attempt]
  })
}

function modeled(trace: Trace): Tried[] {
  const attempts: Tried[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const [kind, at, broker] = [kindOf(trace, event), timeOf(trace, event), subjectOf(trace, event)]
    if (kind === CONNECT) attempts.push({ broker, from: at, to: at, over: false })
    const last = attempts.at(-1)
    if (last && (kind === CLOSE || kind === KERNEL_TIMEOUT))
      attempts[attempts.length - 1] = { ...last, to: at, over: true }
  }
  return attempts
}

const recorded = ({ attempts }: Recorded): Tried[] =>
  attempts.map(({ broker, start_ms, end_ms, outcome }) => ({
    broker,
    from: start_ms,
    to: end_ms,
    over: outcome === 'given up',
  }))

const clientOf = ({ client, config, sysctl }: Recorded): string => JSON.stringify({ client, config, sysctl })

/** The ids of recorded intervals that are outside the model's minimum and maximum over all seeds. */
function outsideModel(traces: readonly Recorded[]): string[] {
  const until = Math.ceil(Math.max(...traces.map(({ end_ms }) => end_ms)))
  const first = traces[0] as Recorded
  const ranges = new Map<string, Range>()
  let outside = traces.flatMap((trace) =>
    stretchesOf(trace.client, recorded(trace)).map((each) => ({ ...each, trace })),
  )
  // Ranges only grow. Once they hold every interval, more seeds cannot change the result.
  for (let seed = 1; seed <= SEEDS && outside.length > 0; seed++) {
    const { trace } = run(runInputOf(questionOf(first, until, seed), 0))
    for (const { what, kind, ms } of stretchesOf(first.client, modeled(trace))) {
      const { least, most } = ranges.get(`${what} ${kind}`) ?? { least: ms, most: ms }
      ranges.set(`${what} ${kind}`, { least: Math.min(least, ms), most: Math.max(most, ms) })
    }
    outside = outside.filter(({ what, kind, ms }) => {
      const range = ranges.get(`${what} ${kind}`)
      return !(range && ms >= range.least - GIVE_OR_TAKE && ms <= range.most + GIVE_OR_TAKE)
    })
  }
  return [
    ...new Set(outside.map(({ trace, index }) => `clients-blackhole/traces/${all.indexOf(trace)}/attempts/${index}`)),
  ]
}

test('there are recordings', () => expect(traces.length).toBe(24))

test.each([...new Set(traces.map(clientOf))])(
  '%s: attempts and backoffs match the model, except for excluded intervals',
  (client) => {
    const same = traces.filter((trace) => clientOf(trace) === client)
    const ids = same.map((trace) => `clients-blackhole/traces/${all.indexOf(trace)}/`)
    expect(outsideModel(same)).toEqual(Object.keys(doubted).filter((id) => ids.some((start) => id.startsWith(start))))
  },
)
