// Properties that hold for every scenario and seed.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { FAULT, kinds } from '../../../src/base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldAt,
  fieldOf,
  kindOf,
  subjectOf,
  type Trace,
  timeOf,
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
const EVENTS = 3_000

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
      const input = clientInputOf(scenario, variant, EVENTS)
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

function eventsOf(trace: Trace): EventIndex[] {
  return Array.from({ length: trace.eventCount }, (_, event) => event)
}

test('the same scenario gives the same trace twice', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const input of runInputsOf(scenario, EVENTS)) expect(run(input).trace.digest).toBe(run(input).trace.digest)
    }),
    { numRuns: sampledRuns(40) },
  )
})

test('a run done in slices is the run done at once', () => {
  fc.assert(
    fc.property(anyClientScenario, fc.integer({ min: 1, max: 700 }), (scenario, slice) => {
      for (const input of runInputsOf(scenario, EVENTS)) {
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
  const isBroken = (trace: Trace, event: EventIndex): boolean =>
    (event > 0 && timeOf(trace, event) < timeOf(trace, event - 1)) ||
    !(causeOf(trace, event) < event) ||
    !(armedByOf(trace, event) < event)
  always((trace) => expect(eventsOf(trace).find((event) => isBroken(trace, event))).toBeUndefined())
})

test('the states of a connection follow one another without a gap', () => {
  always((trace) => {
    const state = new Map<number, number>()
    for (const event of eventsOf(trace)) {
      if (kindOf(trace, event) !== STATE) continue
      const connection = subjectOf(trace, event)
      const before = state.get(connection)
      if (before !== undefined) expect(fieldOf(trace, event, 'from')).toBe(before)
      state.set(connection, fieldOf(trace, event, 'to'))
    }
  })
})

test('a client has one socket to a node at a time', () => {
  always((trace) => {
    const open = new Set<number>()
    for (const event of eventsOf(trace)) {
      const connection = subjectOf(trace, event)
      if (kindOf(trace, event) === CONNECT) {
        expect(open.has(connection)).toBe(false)
        open.add(connection)
      } else if (kindOf(trace, event) === CLOSE || DISCONNECTS.includes(kindOf(trace, event))) {
        open.delete(connection)
      }
    }
  })
})

test('a select returns when it said, or earlier; a consumer or Sender may sleep out a backoff before the next one', () => {
  always((trace, world) => {
    const sleeps = world.apiCall?.client === 'consumer'
    let wakesAt = 0
    for (const event of eventsOf(trace)) {
      if (sleeps && kindOf(trace, event) === ATTEMPTED) wakesAt = Math.max(wakesAt, fieldOf(trace, event, 'retryAt'))
      // Nothing polls until the next call is due.
      if (world.apiCall?.consumer?.calls.some(({ at }) => at === timeOf(trace, event)))
        wakesAt = Math.max(wakesAt, timeOf(trace, event))
      if (kindOf(trace, event) === SLEEP) wakesAt = timeOf(trace, event) + fieldOf(trace, event, 'duration')
      if (kindOf(trace, event) !== POLL) continue
      expect(timeOf(trace, event)).toBeLessThanOrEqual(wakesAt)
      wakesAt = fieldOf(trace, event, 'wakesAt')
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
function socketEvents(trace: Trace, law: (socket: Socket, what: number, event: EventIndex) => void): void {
  const sockets = new Map<number, Socket>()
  const half = (event: EventIndex, field: number) =>
    fieldAt(trace, event, field) === word('request') ? 'request' : 'answer'
  for (const event of eventsOf(trace)) {
    const what = kindOf(trace, event)
    const subject = subjectOf(trace, event)
    if (what === CONNECT) sockets.set(subject, freshSocket())
    const socket = sockets.get(subject)
    if (!socket) continue
    law(socket, what, event)
    const correlation = fieldAt(trace, event, 1)
    if (what === SYN) socket.syns += 1
    else if (what === CONNECTED) socket.tcpUp = true
    else if (what === SEND) socket.halves.set(`request ${correlation}`, 'sent')
    else if (what === LOST) socket.halves.set(`${half(event, 2)} ${correlation}`, 'lost')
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
    socketEvents(trace, ({ isOpen, tcpUp, syns }, what, event) => {
      if (wire.includes(what)) expect(isOpen, `event ${event}`).toBe(true)
      if (wire.includes(what) && what !== CONNECTED) expect(tcpUp, `event ${event}`).toBe(true)
      if (what === CONNECTED) expect(syns).toBeGreaterThan(0)
      if (what === SYN) expect(isOpen && !tcpUp, `event ${event}`).toBe(true)
    }),
  )
})

test('an answer comes once, after its request reached the broker, and a request reaches it once, after it was sent', () => {
  onWire((trace) =>
    socketEvents(trace, ({ halves }, what, event) => {
      const correlation = fieldAt(trace, event, 1)
      const [request, answer] = [halves.get(`request ${correlation}`), halves.get(`answer ${correlation}`)]
      if (what === REACHED) expect(['sent', 'lost'], `event ${event}`).toContain(request)
      if (what !== RECEIVE) return
      expect(request, `event ${event}`).toBe('arrived')
      expect(answer, `event ${event}`).not.toBe('arrived')
    }),
  )
})

test('a lost message arrives only after a retransmission', () => {
  onWire((trace) => {
    const again = new Set<string>()
    socketEvents(trace, ({ halves }, what, event) => {
      const correlation = fieldAt(trace, event, 1)
      if (what === RETRANSMIT) {
        expect(halves.size, `event ${event}`).toBeGreaterThan(0)
        again.add(`${subjectOf(trace, event)} ${correlation}`)
      }
      const half = { [REACHED]: 'request', [RECEIVE]: 'answer' }[what]
      if (half && halves.get(`${half} ${correlation}`) === 'lost')
        expect(again.has(`${subjectOf(trace, event)} ${correlation}`), `event ${event}`).toBe(true)
    })
  })
})

test('nothing crosses faster than its link', () => {
  onWire((trace, { hosts }) => {
    const conditions = hosts.flatMap(({ conditions: byAddress }) => byAddress.flat())
    const out = Math.min(...conditions.map(({ latencyOut }) => latencyOut))
    const back = Math.min(...conditions.map(({ latencyBack }) => latencyBack))
    const at = new Map<string, number>()
    const since = (what: number, event: EventIndex, id: number | string) =>
      timeOf(trace, event) - (at.get(`${subjectOf(trace, event)} ${what} ${id}`) ?? Number.NaN)
    socketEvents(trace, (_, what, event) => {
      const id = what === CONNECT ? '' : fieldAt(trace, event, 1)
      if ([CONNECT, SEND, REACHED].includes(what))
        at.set(`${subjectOf(trace, event)} ${what} ${id}`, timeOf(trace, event))
      if (what === CONNECTED) expect(since(CONNECT, event, '')).toBeGreaterThanOrEqual(out + back)
      if (what === REACHED) expect(since(SEND, event, id), `event ${event}`).toBeGreaterThanOrEqual(out)
      if (what === RECEIVE) expect(since(REACHED, event, id), `event ${event}`).toBeGreaterThanOrEqual(back)
    })
  })
})

test('a connection that a firewall forgot delivers nothing any more', () => {
  onWire((trace, { hosts }) => {
    const upAt = new Map<number, number>()
    const address = new Map<number, number>()
    socketEvents(trace, (_, what, event) => {
      const subject = subjectOf(trace, event)
      if (what === CONNECT) address.set(subject, fieldOf(trace, event, 'address'))
      if (what === CONNECTED) upAt.set(subject, timeOf(trace, event))
      if (what !== REACHED && what !== RECEIVE) return
      const forgotten = hosts[trace.subjects[subject]?.host ?? -1]?.resets.find(
        (reset) =>
          reset.what === 'forgotten by the path' &&
          (reset.address ?? address.get(subject)) === address.get(subject) &&
          reset.at > (upAt.get(subject) ?? 0) &&
          reset.at <= timeOf(trace, event),
      )
      expect(forgotten, `event ${event}`).toBeUndefined()
    })
  })
})

test('each loss has a fault as its cause', () => {
  onWire((trace) =>
    socketEvents(trace, (_, what, event) => {
      if (what === LOST) expect(kindOf(trace, causeOf(trace, event)), `event ${event}`).toBe(FAULT)
    }),
  )
})

test('the random runs have enough network events of each kind to test the properties', () => {
  const counts = new Map<number, number>()
  onWire((trace) => socketEvents(trace, (_, what) => void counts.set(what, (counts.get(what) ?? 0) + 1)))
  for (const what of [...wire, SYN, DROPPED])
    expect(counts.get(what) ?? 0, kinds[what]?.name).toBeGreaterThan(sampledRuns(50))
})
