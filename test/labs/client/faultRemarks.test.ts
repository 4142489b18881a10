import { describe, expect, test } from 'vitest'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { callRemarksOn } from '../../../src/labs/client/requests/scenario/callRemarks.ts'
import { clientFaultRemarks } from '../../../src/labs/client/scenario/faultRemarks.ts'
import type { ProduceCall, ProduceWorkload } from '../../../src/labs/shared/client/scenario/types.ts'
import type { ClientFaultKind } from '../../../src/simulation/network/faultKinds.ts'
import { firstRevision } from '../../support/firstPreset.ts'

/** A fault of broker 1. */
const fault = (kind: ClientFaultKind, at: number, until?: number, more: Partial<Fault> = {}): Fault => ({
  at,
  ...(until !== undefined && { until }),
  kind,
  node: 0,
  on: true,
  ...more,
})

/** Three brokers, a run of 150 s, two variants. */
const withFaults = (faults: readonly Fault[]): Scenario => edit.setWorld(firstRevision.scenario, { faults })

/** The remarks as `1: ...`, with faults numbered from 1. */
const textOf = (scenario: Scenario): string[] =>
  clientFaultRemarks(scenario).map((each) => `${each.fault + 1}: ${each.text}`)

const hole = fault('black hole', 0)
const cutTo = (at: number, until?: number) => fault('cut link', at, until, { way: 'to broker' })
const cutFrom = (at: number, until?: number) => fault('cut link', at, until, { way: 'from broker' })
const lose = (message: NonNullable<Fault['message']>) => fault('lose message', 1000, 2000, { message })

const asking = (workload: Partial<ProduceWorkload>, faults: readonly Fault[] = [], kafka = '3.9'): Scenario => ({
  ...edit.setKafkaRelease(
    edit.setWorld(withFaults(faults), {
      workload: { kind: 'produce', partitions: 2, topicKnown: true, calls: [], ...workload },
    }),
    0,
    kafka,
  ),
  lab: 'requests',
})

describe('remarks on calls', () => {
  const saidOf = (calls: readonly ProduceCall[], kafka?: string): string[] =>
    callRemarksOn(asking({ calls }, [], kafka)).map(({ call, description }) => `${call + 1}: ${description}`)
  const send = (at: number, more: Partial<ProduceCall> = {}): ProduceCall =>
    ({ at, what: 'send', ...more }) as ProduceCall

  // biome-ignore format: a case is one line.
  test.each<[string, readonly ProduceCall[], string[]]>([
    ['none for valid calls', [send(0, { count: 10 }), { at: 5, what: 'flush' }, { at: 9, what: 'close' }], []],
    ['a call after the run', [send(150_001)], ['1: This call at 150.001 s is never made. The run ends at 150 s.']],
    ['records after the run', [send(149_000, { count: 10, every: 500 })], ['1: Only 3 of 10 records are sent before the run ends at 150 s.']],
    ['a partition that is not there', [send(0, { partition: 2 })], ['1: Nothing is sent, because partition 2 does not exist. The topic has partitions 0 to 1.']],
    ['a send() after close()', [{ at: 9, what: 'close' }, send(10)], ['2: send() throws, because close() was called at 9 ms.']],
    ['one at the same instant, listed after it', [send(9), { at: 9, what: 'close' }, send(9)], ['3: send() throws, because close() was called at 9 ms.']],
    ['the last records', [send(0, { count: 10, every: 5 }), { at: 20, what: 'close' }], ['1: send() throws for 5 records after close() at 20 ms.']],
    ['a second close()', [{ at: 9, what: 'close' }, { at: 20, what: 'close', timeout: 5 }], ['2: close() was already called at 9 ms.']],
    ['more records than the limit', [send(0, { count: 99_000 }), send(0, { count: 1001 }), send(5)], ['2: Only the first 100,000 records of the scenario are sent.']],
  ])('%s', (_, calls, expected) => expect(saidOf(calls)).toEqual(expected))

  test('0.8.2 has neither flush() nor close(timeout)', () => {
    expect(
      saidOf(
        [
          { at: 5, what: 'flush' },
          { at: 9, what: 'close', timeout: 5 },
        ],
        '0.8.2',
      ),
    ).toEqual([
      '1: flush() does not exist in Kafka 0.8.2, so the call is skipped there.',
      '2: close() has no timeout in Kafka 0.8.2. It waits until all requests complete.',
    ])
  })

  test('a variant that switches them off is named', () => {
    const scenario = edit.setSwitchOverrides(asking({ calls: [{ at: 5, what: 'flush' }] }), 0, {
      'producer.boundedClose': false,
    })
    const named = edit.setVariantName(scenario, 0, 'no flush')
    expect(callRemarksOn(named).map(({ description }) => description)).toEqual([
      'flush() does not exist in no flush, so the call is skipped there.',
    ])
  })

  test('none in a scenario without records', () => expect(callRemarksOn(firstRevision.scenario)).toEqual([]))
})

describe('remarks on faults that affect records', () => {
  const takesOver = fault('take over', 5, 9, { partition: 0 })
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string[]]>([
    ['none for a leader change to an unreachable broker', asking({}, [hole, takesOver]), []],
    ['none for 2 partitions that move at once', asking({}, [takesOver, { ...takesOver, partition: 1 }]), []],
    ['a scenario without records', withFaults([takesOver]), ['1: This fault has no effect, because it affects only records, and this scenario does not send any. Use the Requests lab.']],
    ['a partition that does not exist', asking({}, [{ ...takesOver, partition: 7 }]), ['1: This fault has no effect, because partition 7 does not exist. The scenario has 2 partitions, numbered from 0. Choose one of them, or add more.']],
    ['dropped packets hide an error', asking({}, [hole, fault('answer error', 5)]), ['2: This fault has no effect, because fault 1 (the broker is offline) blocks both directions the whole time. Move or remove one of them.']],
    ['a broker that does not respond returns no error', asking({}, [fault('mute', 0, undefined, { answers: 'all but PRODUCE' }), fault('answer error', 5)]), ['2: This fault has no effect, because fault 1 (the broker stops responding) prevents responses to PRODUCE the whole time. Move or remove one of them.']],
    ['the first of 2 errors applies', asking({}, [fault('answer error', 0), fault('answer error', 5, 9, { error: 'REQUEST_TIMED_OUT' })]), ['2: This fault has no effect, because fault 1 (the broker returns an error) takes precedence the whole time. Move or remove one of them.']],
    ['no responses at all covers no responses to some requests', asking({}, [fault('mute', 0), fault('mute', 5, 9, { answers: 'API versions' })]), ['2: This fault has no effect, because fault 1 (the broker stops responding) prevents all responses the whole time. Move or remove one of them.']],
    ['no responses to PRODUCE does not cover other requests', asking({}, [fault('mute', 0, undefined, { answers: 'all but PRODUCE' }), fault('mute', 5, 9)]), ['2: From 5 ms to 9 ms, fault 1 (the broker stops responding) also applies.']],
  ])('%s', (_, scenario, expected) => expect(textOf(scenario)).toEqual(expected))
})

describe('there is no remark in the case', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, readonly Fault[]]>([
    ['of a fault at 0', [hole]],
    ['of faults of two brokers', [hole, { ...hole, node: 1 }]],
    ['of faults one after the other', [fault('stop', 0, 1000), fault('mute', 1000, 2000)]],
    ['of faults of two addresses', [fault('refuse', 0, undefined, { address: 1 }), fault('mute', 5, undefined, { address: 2 })].map((each) => ({ ...each, node: 0 }))],
    ['of a fault that is off', [hole, fault('mute', 5, 9, { on: false })]],
    ['of a message that is lost while the broker is slow', [fault('slow link', 0), lose('SYN')]],
    ['of connections that are lost during a pause', [fault('pause', 0), fault('forget connections', 5)]],
  ])('%s', (_, faults) => {
    const twoAddresses = edit.setNode(withFaults(faults), 0, { addresses: 2 })
    expect(textOf(twoAddresses)).toEqual([])
  })

  test('of faults in different variants', () => {
    const apart = edit.setVariantFault(
      edit.setVariantFault(withFaults([hole, fault('mute', 5)]), 0, 0, false),
      1,
      1,
      false,
    )
    expect(textOf(apart)).toEqual([])
  })
})

describe('a fault that cannot happen', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Fault, string]>([
    ['its broker does not exist', { ...hole, node: 5 }, 'This fault has no effect, because broker 6 does not exist. The scenario has 3 brokers. Choose one of them, or add more.'],
    ['its address does not exist', { ...hole, address: 2 }, 'This fault has no effect, because address 2 does not exist. The scenario has 1 address for broker 1. Choose one of them, or add more.'],
    ['it starts after the run', fault('stop', 200_000), 'This fault has no effect, because it starts at 200 s, after the end of the run at 150 s. Start the fault earlier, or make the run longer.'],
    ['it starts when the run ends', fault('stop', 150_000), 'This fault starts at 150 s, in the last millisecond of the run.'],
    ['nothing is connected yet', fault('forget connections', 0), 'This fault has no effect, because no connection exists at 0 s. Start it later.'],
  ])('%s', (_, only, description) => {
    expect(clientFaultRemarks(withFaults([only]))).toMatchObject([{ fault: 0, text: description }])
  })
})

describe('a fault that another one covers', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, readonly Fault[], string[]]>([
    ['a lost SYN while all packets are dropped', [hole, lose('SYN')], ['2: This fault has no effect, because fault 1 (the broker is offline) blocks both directions the whole time. Move or remove one of them.']],
    ['a lost response on a cut link', [cutFrom(0), lose('answer')], ['2: This fault has no effect, because fault 1 (the broker has a cut link) blocks packets from the broker the whole time. Move or remove one of them.']],
    ['a SYN-ACK of a broker that refuses', [fault('refuse', 0), lose('SYN-ACK')], ['2: This fault has no effect, because fault 1 (the broker refuses connections) closes the port the whole time. Move or remove one of them.']],
    ['a pause while the address changes', [fault('new address', 0, 20), fault('pause', 5, 9)], [expect.stringMatching(/^2: This fault has no effect.*closes the port/)]],
    ['a pause of a stopped broker', [fault('stop', 0), fault('pause', 5, 9)], ['2: This fault has no effect, because fault 1 (the broker is killed) closes the port the whole time. Move or remove one of them.']],
    ['a full backlog of an unreachable broker', [fault('backlog full', 5, 9), fault('unreachable', 0)], ['1: This fault has no effect, because fault 2 (the broker is unreachable) blocks packets to the broker the whole time. Move or remove one of them.']],
    ['a slow link while all packets are dropped', [hole, fault('slow link', 5)], ['2: This fault has no effect, because fault 1 (the broker is offline) blocks both directions the whole time. Move or remove one of them.']],
    ['the same fault twice', [fault('mute', 0), fault('mute', 5, 9)], ['2: This fault has no effect, because fault 1 (the broker stops responding) does the same the whole time. Move or remove one of them.']],
    ['a link that is cut twice', [cutTo(0), cutTo(5)], ['2: This fault has no effect, because fault 1 (the broker has a cut link) blocks packets to the broker the whole time. Move or remove one of them.']],
  ])('%s', (_, faults, description) => expect(textOf(withFaults(faults))).toEqual(description))

  test('has an effect in a variant in which the other is off', () => {
    const own = edit.setVariantFault(withFaults([hole, lose('SYN')]), 1, 0, false)
    expect(textOf(own)).toEqual([])
  })
})

describe('overlapping faults', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, readonly Fault[], string[]]>([
    ['the path decides before the listener, yet a stop still ends connections', [hole, fault('stop', 1000, 2000)], ['2: From 1 s to 2 s, fault 1 (the broker is offline) takes precedence. It blocks both directions.']],
    ['the listener decides before the process', [fault('mute', 0, 5000), fault('refuse', 1000)], ['1: From 1 s to 5 s, fault 2 (the broker refuses connections) takes precedence. It closes the port.']],
    ['an ICMP error takes precedence over a closed port', [fault('refuse', 0, 5000), fault('unreachable', 1000)], ['1: From 1 s to 5 s, fault 2 (the broker is unreachable) takes precedence. It blocks packets to the broker.']],
    ['the earlier of 2 equal faults takes precedence', [fault('black hole', 1000), fault('black hole', 0, 5000)], ['1: From 1 s to 5 s, fault 2 (the broker is offline) takes precedence because it starts earlier. It blocks both directions.']],
    ['the two ways of a link are both cut', [cutTo(0, 5000), cutFrom(1000)], ['2: From 1 s to 5 s, fault 1 (the broker has a cut link) also applies.']],
    ['dropping all packets adds the other direction', [cutTo(0), fault('black hole', 1000)], ['2: From 1 s on, fault 1 (the broker has a cut link) also applies.']],
    ['a pause and missing responses both apply', [fault('pause', 0, 5000), fault('mute', 1000)], ['1: From 1 s to 5 s, fault 2 (the broker stops responding) also applies.']],
    ['a refusal comes late over a slow link', [fault('slow link', 0, 5000), fault('refuse', 1000)], ['1: From 1 s to 5 s, fault 2 (the broker refuses connections) also applies.']],
    ['two slow links add up', [fault('slow link', 0, 5000), fault('slow link', 1000)], ['2: From 1 s to 5 s, fault 1 (the broker has a slow link) also applies. Delays in the same direction add up.']],
    ['a full backlog does not hide missing responses', [fault('backlog full', 0), fault('mute', 1000, 1500)], ['2: From 1 s to 1.5 s, fault 1 (the broker has a full listen backlog) also applies.']],
    ['the first of the list comes first where both begin in one millisecond', [fault('stall', 7), fault('mute', 7)], ['2: This fault starts in the same millisecond as fault 1 (the broker stalls the handshake), which is applied first.', '2: From 7 ms on, fault 1 (the broker stalls the handshake) also applies.']],
    ['a lost message is applied after a fault with the same start', [fault('mute', 7), fault('lose message', 7)], ['2: This fault starts in the same millisecond as fault 1 (the broker stops responding), which is applied first.']],
  ])('%s', (_, faults, description) => expect(textOf(withFaults(faults))).toEqual(description))

  test('a fault has at most 3 remarks on overlaps', () => {
    const all = Array.from({ length: 200 }, (_, i) => fault(i % 2 ? 'stop' : 'mute', i * 10, 100_000 + i * 10))
    const counts = new Map<number, number>()
    for (const { fault: of } of clientFaultRemarks(withFaults(all))) counts.set(of, (counts.get(of) ?? 0) + 1)
    expect(Math.max(...counts.values())).toBe(3)
  })
})
