// Properties that hold for every scenario and seed.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { FAULT, kinds } from '../../../src/base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldAt,
  fieldOf,
  kindOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../src/base/core/trace/trace.ts'
import { word } from '../../../src/base/core/trace/words.ts'
import { normalizeFault } from '../../../src/base/scenario/faultFields.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { clientInputOf } from '../../../src/labs/client/requests/compile.ts'
import type { ClientWorld } from '../../../src/simulation/client/input/world.ts'
import { ATTEMPTED } from '../../../src/simulation/client/trace/callEvents.ts'
import {
  AUTH_FAILED,
  CLOSE,
  CONNECT,
  CONNECTED,
  DROPPED,
  KERNEL_TIMEOUT,
  LOST,
  POLL,
  REACHED,
  RECEIVE,
  REFUSED,
  RETRANSMIT,
  SEND,
  STATE,
  SYN,
  UNREACHABLE,
} from '../../../src/simulation/client/trace/events.ts'
import { SLEEP } from '../../../src/simulation/client/trace/producerEvents.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { beginRun, run, runInputsOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

/** The events by which the selector reports a lost connection. */
const DISCONNECTS: readonly number[] = [KERNEL_TIMEOUT, REFUSED, UNREACHABLE, DROPPED, AUTH_FAILED]

const LAB = { lab: 'client' }

/** Enough events to check a property, and few enough for hundreds of runs. */
const ROWS = 3_000

/** A network fault during heavy traffic. */
const near = fc
  .record({
    at: fc.nat({ max: 20_000 }),
    lasts: fc.integer({ min: 1, max: 4_000 }),
    kind: fc.constantFrom<Fault['kind'][]>(
      'black hole',
      'cut link',
      'slow link',
      'lose message',
      'lose message',
      'forget connections',
      'unreachable',
      'stop',
      'pause',
      'mute',
    ),
    node: fc.nat({ max: 1 }),
    way: fc.constantFrom<NonNullable<Fault['way']>[]>('to broker', 'from broker'),
    by: fc.constantFrom<NonNullable<Fault['by']>[]>('ARP', 'ICMP host'),
    slower: fc.integer({ min: 1, max: 900 }),
    message: fc.constantFrom<NonNullable<Fault['message']>[]>('SYN', 'SYN-ACK', 'request', 'answer'),
    nth: fc.integer({ min: 1, max: 3 }),
    resets: fc.boolean(),
  })
  .map(({ lasts, ...fault }): Fault => normalizeFault(labOf(LAB), { ...fault, until: fault.at + lasts, on: true }))

/** Scenarios with heavy traffic: low latency, frequent metadata requests, and a kernel that times out. */
const crowded = fc
  .record({
    of: anyClientScenario,
    faults: fc.array(near, { minLength: 6, maxLength: 20 }),
    latency: fc.nat({ max: 120 }),
    service: fc.nat({ max: 120 }),
  })
  .map(({ of, faults, latency, service }): Scenario => {
    const nodes = [1, 2].map((n) => ({ name: `broker ${n}`, bootstrap: true, addresses: 1 }))
    const kernel = { release: '6.5', synRetries: 2, linearTimeouts: 0, dataRetries: 3 } as const
    const producer = { 'request.timeout.ms': 9_000, 'metadata.max.age.ms': 300 }
    return {
      ...of,
      until: 30_000,
      world: { ...of.world, nodes, latency, service, faults, kernel, workload: { kind: 'send' } },
      variants: of.variants.map(({ name, kafka }) => ({ name, kafka, config: { producer } })),
    }
  })

/** The properties draw the same scenarios from the fixed seed, so each scenario runs once. */
const knownRuns = new Map<string, { trace: Trace; world: ClientWorld }[]>()

function runsOf(scenario: Scenario) {
  const key = JSON.stringify(scenario)
  const runs =
    knownRuns.get(key) ??
    scenario.variants.map((_, variant) => {
      const input = clientInputOf(scenario, variant, ROWS)
      return { trace: run(input).trace, world: input.world }
    })
  knownRuns.set(key, runs)
  return runs
}

/** Checks a property on the trace of every variant of many scenarios. */
function always(law: (trace: Trace, world: ClientWorld) => void, of = anyClientScenario): void {
  fc.assert(
    fc.property(of, (scenario) => {
      for (const { trace, world } of runsOf(scenario)) law(trace, world)
    }),
    { numRuns: sampledRuns(60) },
  )
}

function rowsOf(trace: Trace): number[] {
  return Array.from({ length: trace.rows }, (_, row) => row)
}

test('the same scenario gives the same trace twice', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const input of runInputsOf(scenario, ROWS)) expect(run(input).trace.digest).toBe(run(input).trace.digest)
    }),
    { numRuns: sampledRuns(40) },
  )
})

test('a run done in slices is the run done at once', () => {
  fc.assert(
    fc.property(anyClientScenario, fc.integer({ min: 1, max: 700 }), (scenario, slice) => {
      for (const input of runInputsOf(scenario, ROWS)) {
        const sliced = beginRun(input)
        while (!sliced.advance(slice));
        expect(sliced.finish().trace.digest).toBe(run(input).trace.digest)
      }
    }),
    { numRuns: sampledRuns(20) },
  )
})

test('time never runs backwards, and no effect comes before its cause', () => {
  // Calling expect for each event would take most of the test's time.
  const isBroken = (trace: Trace, row: number): boolean =>
    (row > 0 && timeOfRow(trace, row) < timeOfRow(trace, row - 1)) ||
    !(causeOf(trace, row) < row) ||
    !(armedByOf(trace, row) < row)
  always((trace) => expect(rowsOf(trace).find((row) => isBroken(trace, row))).toBeUndefined())
})

test('the states of a connection follow one another without a gap', () => {
  always((trace) => {
    const state = new Map<number, number>()
    for (const row of rowsOf(trace)) {
      if (kindOf(trace, row) !== STATE) continue
      const connection = subjectOf(trace, row)
      const before = state.get(connection)
      if (before !== undefined) expect(fieldOf(trace, row, 'from')).toBe(before)
      state.set(connection, fieldOf(trace, row, 'to'))
    }
  })
})

test('a client has one socket to a node at a time', () => {
  always((trace) => {
    const open = new Set<number>()
    for (const row of rowsOf(trace)) {
      const connection = subjectOf(trace, row)
      if (kindOf(trace, row) === CONNECT) {
        expect(open.has(connection)).toBe(false)
        open.add(connection)
      } else if (kindOf(trace, row) === CLOSE || DISCONNECTS.includes(kindOf(trace, row))) {
        open.delete(connection)
      }
    }
  })
})

test('a select returns when it said, or earlier; a consumer or Sender may sleep out a backoff before the next one', () => {
  always((trace, world) => {
    const sleeps = world.apiCall?.client === 'consumer'
    let wakesAt = 0
    for (const row of rowsOf(trace)) {
      if (sleeps && kindOf(trace, row) === ATTEMPTED) wakesAt = Math.max(wakesAt, fieldOf(trace, row, 'retryAt'))
      // Nothing polls until the next call is due.
      if (world.apiCall?.consumer?.calls.some(({ at }) => at === timeOfRow(trace, row)))
        wakesAt = Math.max(wakesAt, timeOfRow(trace, row))
      if (kindOf(trace, row) === SLEEP) wakesAt = timeOfRow(trace, row) + fieldOf(trace, row, 'duration')
      if (kindOf(trace, row) !== POLL) continue
      expect(timeOfRow(trace, row)).toBeLessThanOrEqual(wakesAt)
      wakesAt = fieldOf(trace, row, 'wakesAt')
    }
  })
})

/** The socket state that a property can use while iterating over events. */
type Socket = {
  isOpen: boolean
  tcpUp: boolean
  syns: number
  /** The state of each request and response, by direction and correlation id. */
  readonly halves: Map<string, 'sent' | 'lost' | 'arrived'>
}

const freshSocket = (): Socket => ({ isOpen: true, tcpUp: false, syns: 0, halves: new Map() })

/** Calls `law` for each socket event, before applying the event to the socket state. */
function socketRows(trace: Trace, law: (socket: Socket, what: number, row: number) => void): void {
  const sockets = new Map<number, Socket>()
  const half = (row: number, field: number) => (fieldAt(trace, row, field) === word('request') ? 'request' : 'answer')
  for (const row of rowsOf(trace)) {
    const what = kindOf(trace, row)
    const subject = subjectOf(trace, row)
    if (what === CONNECT) sockets.set(subject, freshSocket())
    const socket = sockets.get(subject)
    if (!socket) continue
    law(socket, what, row)
    const correlation = fieldAt(trace, row, 1)
    if (what === SYN) socket.syns += 1
    else if (what === CONNECTED) socket.tcpUp = true
    else if (what === SEND) socket.halves.set(`request ${correlation}`, 'sent')
    else if (what === LOST) socket.halves.set(`${half(row, 2)} ${correlation}`, 'lost')
    else if (what === REACHED) socket.halves.set(`request ${correlation}`, 'arrived')
    else if (what === RECEIVE) socket.halves.set(`answer ${correlation}`, 'arrived')
    else if (what === CLOSE || DISCONNECTS.includes(what)) socket.isOpen = false
  }
}

/** Checks a property on scenarios with heavy traffic. */
const onWire = (law: (trace: Trace, world: ClientWorld) => void): void => always(law, crowded)

const wire = [CONNECTED, SEND, REACHED, LOST, RETRANSMIT, RECEIVE]

test('nothing arrives, is lost or is sent again on a connection that is closed, nor before TCP is up', () => {
  onWire((trace) =>
    socketRows(trace, ({ isOpen, tcpUp, syns }, what, row) => {
      if (wire.includes(what)) expect(isOpen, `row ${row}`).toBe(true)
      if (wire.includes(what) && what !== CONNECTED) expect(tcpUp, `row ${row}`).toBe(true)
      if (what === CONNECTED) expect(syns).toBeGreaterThan(0)
      if (what === SYN) expect(isOpen && !tcpUp, `row ${row}`).toBe(true)
    }),
  )
})

test('an answer comes once, after its request reached the broker, and a request reaches it once, after it was sent', () => {
  onWire((trace) =>
    socketRows(trace, ({ halves }, what, row) => {
      const correlation = fieldAt(trace, row, 1)
      const [request, answer] = [halves.get(`request ${correlation}`), halves.get(`answer ${correlation}`)]
      if (what === REACHED) expect(['sent', 'lost'], `row ${row}`).toContain(request)
      if (what !== RECEIVE) return
      expect(request, `row ${row}`).toBe('arrived')
      expect(answer, `row ${row}`).not.toBe('arrived')
    }),
  )
})

test('a lost message arrives only after a retransmission', () => {
  onWire((trace) => {
    const again = new Set<string>()
    socketRows(trace, ({ halves }, what, row) => {
      const correlation = fieldAt(trace, row, 1)
      if (what === RETRANSMIT) {
        expect(halves.size, `row ${row}`).toBeGreaterThan(0)
        again.add(`${subjectOf(trace, row)} ${correlation}`)
      }
      const half = { [REACHED]: 'request', [RECEIVE]: 'answer' }[what]
      if (half && halves.get(`${half} ${correlation}`) === 'lost')
        expect(again.has(`${subjectOf(trace, row)} ${correlation}`), `row ${row}`).toBe(true)
    })
  })
})

test('nothing crosses faster than its link', () => {
  onWire((trace, { hosts }) => {
    const conditions = hosts.flatMap(({ conditions: byAddress }) => byAddress.flat())
    const out = Math.min(...conditions.map(({ latencyOut }) => latencyOut))
    const back = Math.min(...conditions.map(({ latencyBack }) => latencyBack))
    const at = new Map<string, number>()
    const since = (what: number, row: number, id: number | string) =>
      timeOfRow(trace, row) - (at.get(`${subjectOf(trace, row)} ${what} ${id}`) ?? Number.NaN)
    socketRows(trace, (_, what, row) => {
      const id = what === CONNECT ? '' : fieldAt(trace, row, 1)
      if ([CONNECT, SEND, REACHED].includes(what))
        at.set(`${subjectOf(trace, row)} ${what} ${id}`, timeOfRow(trace, row))
      if (what === CONNECTED) expect(since(CONNECT, row, '')).toBeGreaterThanOrEqual(out + back)
      if (what === REACHED) expect(since(SEND, row, id), `row ${row}`).toBeGreaterThanOrEqual(out)
      if (what === RECEIVE) expect(since(REACHED, row, id), `row ${row}`).toBeGreaterThanOrEqual(back)
    })
  })
})

test('a connection that a firewall forgot delivers nothing any more', () => {
  onWire((trace, { hosts }) => {
    const upAt = new Map<number, number>()
    const address = new Map<number, number>()
    socketRows(trace, (_, what, row) => {
      const subject = subjectOf(trace, row)
      if (what === CONNECT) address.set(subject, fieldOf(trace, row, 'address'))
      if (what === CONNECTED) upAt.set(subject, timeOfRow(trace, row))
      if (what !== REACHED && what !== RECEIVE) return
      const forgotten = hosts[trace.subjects[subject]?.host ?? -1]?.resets.find(
        (reset) =>
          reset.what === 'forgotten by the path' &&
          (reset.address ?? address.get(subject)) === address.get(subject) &&
          reset.at > (upAt.get(subject) ?? 0) &&
          reset.at <= timeOfRow(trace, row),
      )
      expect(forgotten, `row ${row}`).toBeUndefined()
    })
  })
})

test('each loss has a fault as its cause', () => {
  onWire((trace) =>
    socketRows(trace, (_, what, row) => {
      if (what === LOST) expect(kindOf(trace, causeOf(trace, row)), `row ${row}`).toBe(FAULT)
    }),
  )
})

test('the random runs have enough network events of each kind to test the properties', () => {
  const counts = new Map<number, number>()
  onWire((trace) => socketRows(trace, (_, what) => void counts.set(what, (counts.get(what) ?? 0) + 1)))
  for (const what of [...wire, SYN, DROPPED])
    expect(counts.get(what) ?? 0, kinds[what]?.name).toBeGreaterThan(sampledRuns(50))
})
