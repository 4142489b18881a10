// The packets of a client's run, the periods of its timers, and the state of each connection.

import { describe, expect, test } from 'vitest'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { ms } from '../../../src/base/core/time.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { clientLanes, nodeStatesOf } from '../../../src/labs/client/lanes/client.ts'
import { listPackets } from '../../../src/labs/client/sequence/packets.ts'
import { lanesOf } from '../../support/client/lanes.ts'
import { producerOrder, send } from '../../support/client/producer.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { messageLines, periodLines, spanLines } from '../../support/lanes.ts'
import { presetScenario, run, runInputOf } from '../../support/run.ts'

const one = (asked: VariantSpec, faults: Parameters<typeof fault>, until = 12_000) =>
  clientScenario(1, until, [asked], { faults: [fault(...faults)] })

const packetsOf = (input): string[] => messageLines(listPackets(run(input).trace, input.world))

describe('packets', () => {
  test('each SYN is a packet, and lost ones say so', () => {
    expect(packetsOf(runInputOf(one(['2.7'], [1, 'black hole'], 10_060), 0)).slice(0, 3)).toEqual([
      '0-1 SYN LOST',
      '1000-1001 SYN, retry 1 LOST',
      '2000-2001 SYN, retry 2 LOST',
    ])
  })

  test('each request has its response', () => {
    expect(packetsOf(runInputOf(clientScenario(1, 100, [['3.9']]), 0)).toSorted()).toEqual([
      '0-1 SYN',
      '1-2 SYN-ACK',
      '2-3 ApiVersions',
      '3-4 ApiVersions response',
      '4-5 Metadata',
      '5-6 Metadata response',
    ])
  })

  test('a response can be lost', () => {
    const cut = clientScenario(1, 3_000, [['2.6', { 'request.timeout.ms': 1_000 }]], {
      latency: 100,
      faults: [{ at: 250, kind: 'cut link', node: 0, way: 'from broker', on: true }],
    })
    expect(packetsOf(runInputOf(cut, 0))).toContain('300-400 ApiVersions response LOST')
  })

  test('a Produce request names its batch', () => {
    expect(packetsOf(producerOrder({ kafka: '3.9', until: 100 }))).toEqual(
      expect.arrayContaining(['4-5 Produce, batch 0', '5-6 Produce response']),
    )
  })
})

describe('periods', () => {
  const periodsOf = (options) => {
    const input = producerOrder(options)
    return buildLanes(clientLanes(run(input).trace, input))
  }
  /** The first send() opens the connection. The broker stops responding before the second. */
  const muted = {
    settings: { 'request.timeout.ms': 1_000 },
    until: 6_000,
    calls: [send(0), send(60)],
    faults: [fault(1, 'mute', 50)],
  }

  test('a connection carries no request timeout in 0.8.2', () => {
    const [without, since] = ['0.8.2', '0.9'].map((kafka) => lanesOf(one([kafka], [1, 'mute'], 300)))
    expect(periodLines(without, 'request')).toEqual([])
    expect(periodLines(without, 'syn-retries')).toEqual([expect.stringMatching(/^101-103 of 131\d{3}$/)])
    expect(periodLines(since, 'request')).toContain('202-300 of 30000')
  })

  test('the setup timeout runs until it is detected', () => {
    expect(periodLines(lanesOf(one(['2.7'], [1, 'black hole'], 10_060)), 'setup')).toEqual(['0-10047 of 10000'])
  })

  test('the timer of a request ends with its response', () => {
    expect(periodLines(lanesOf(clientScenario(1, 100, [['3.9']])), 'request').at(-1)).toBe('4-6 of 30000')
  })

  test('a timer that is stopped early keeps its deadline', () => {
    expect(periodLines(lanesOf(clientScenario(1, 50, [['2.6']])), 'max-block')).toEqual(['0-6 of 60000'])
  })

  test('a call blocks until its own timeout', () => {
    expect(periodLines(lanesOf(presetScenario('two-dead-of-three')), 'max-block')).toEqual(['0-60000 of 60000'])
    expect(periodLines(lanesOf(presetScenario('mute-call'), 3), 'api')).toEqual(['0-60001 of 60000'])
  })

  test.each(['0.8.2', '3.9'])('a record of Kafka %s waits for metadata until its limit', (kafka) => {
    const faults = [fault(1, 'black hole')]
    const group = periodsOf({ kafka, until: 5_000, topicKnown: false, producer: { maxBlock: ms(3_000) }, faults })
    expect(periodLines(group, 'max-block')).toContain('0-3000 of 3000')
  })

  test('a batch has one timer over all its attempts since 2.1, and a request timeout under each', () => {
    const group = periodsOf({ ...muted, kafka: '3.9', producer: { deliveryTimeout: ms(3_500) } })
    expect(periodLines(group, 'request')).toContain('60-1061 of 1000')
    expect(periodLines(group, 'delivery')).toContain('60-3561 of 3500')
  })

  test('a batch of 1.1 has a timer only while it is unsent', () => {
    const group = periodsOf({ ...muted, kafka: '1.1', producer: { retries: 1 } })
    expect(periodLines(group, 'delivery')).toContainEqual(expect.stringMatching(/^1061-\d+ of 1100$/))
  })
})

describe('the state of each broker', () => {
  function statesOf(scenario): string[][] {
    const input = runInputOf(scenario, 0)
    return nodeStatesOf(run(input).trace, input).map(spanLines)
  }

  test('has only the attempts to reach that broker', () => {
    const states = statesOf(presetScenario('two-dead-of-three'))
    expect(states).toHaveLength(3)
    for (const [index, spans] of states.entries())
      for (const span of spans) expect(span).toMatch(new RegExp(`(Not connected|broker ${index + 1})$`))
    expect(states[2].at(-1)).toContain('healthy Connected')
  })

  test('shows when a load balancer drops the connection', () => {
    const { scenario } = presetOfLink('idle', 3)
    expect(periodLines(lanesOf(scenario), 'idle-limit', 'broker 1')).toContain('12-240012 of 240000')
    expect(statesOf(scenario)[0]).toContainEqual(expect.stringMatching(/^240012-\d+ failed Dropped/))
  })
})
