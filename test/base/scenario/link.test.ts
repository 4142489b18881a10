import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Kernel } from '../../../src/base/kafka/kernel/types.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { fromBase64url, toBase64url } from '../../../src/base/scenario/link/base64url.ts'
import { decode, encode, MAX_DECODE_LENGTH } from '../../../src/base/scenario/link/link.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { addNode, removeQuorumNode, setLinkLatency, setObserver } from '../../../src/labs/quorum/scenario/edit.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { packed, sealed } from '../../support/compressedLink.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { expectSameScenario } from '../../support/oldScenario.ts'
import { presetScenario } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const presets = allPresets()

const start = firstRevision.scenario
const SETUP = 'socket.connection.setup.timeout.ms'

/** A scenario so large that its link must be compressed. */
const large = edit.setWorld(edit.setNodeCount(start, 20), {
  faults: Array.from(
    { length: 200 },
    (_, i): Fault => ({ at: i * 997, until: i * 997 + 5003, kind: i % 2 ? 'stop' : 'pause', node: i % 20, on: true }),
  ),
})

/** The same scenario in the requests lab. */
const records = (of: Scenario): Scenario => ({
  ...edit.setWorld(of, {
    workload: {
      kind: 'produce',
      partitions: 3,
      recordsPerBatch: 2,
      topicKnown: false,
      metadataLag: 500,
      calls: [
        { at: 0, what: 'send', partition: 2, count: 10, every: 100 },
        { at: 5000, what: 'flush' },
        { at: 6000, what: 'close', timeout: 0 },
      ],
    },
  }),
  lab: 'requests',
})

const clientEdits = (scenario: Scenario): Scenario[] => [
  edit.setSetting(scenario, 0, 'reconnect.backoff.max.ms', 2_000_000_000),
  edit.setNodeCount(scenario, 20),
  edit.removeNode(scenario, 0),
  removeVariant(scenario, 0),
  edit.addVariant(scenario, 'kip-601-draft'),
  edit.setKafkaRelease(scenario, 1, '2.4.0'),
  edit.setTitle(scenario, 'x'.repeat(limits.titleLength)),
  edit.removeFault(scenario, 0),
  edit.setWorld(scenario, { kernel: { giveUpAfter: null } }),
]

const failoverEdits = (scenario: Scenario): Scenario[] => [
  edit.setSetting(scenario, 0, 'replica.lag.time.max.ms', 2_000_000_000),
  edit.setNodeCount(scenario, 5),
  edit.addVariant(scenario, '2.5'),
  edit.setKafkaRelease(scenario, 0, '3.7'),
  edit.setTitle(scenario, 'x'.repeat(limits.titleLength)),
  edit.removeFault(scenario, 0),
]

const partitionEdits = (scenario: Scenario): Scenario[] => [
  edit.setSetting(scenario, 0, 'replica.lag.time.max.ms', 2_000_000_000),
  setReplication(scenario, { order: 'CBA', schedule: 'p; fl B; s C; c A[h=0,k=1]; d A; r A; pl C; f B; m B; p' }),
  removeVariant(scenario, 0),
  edit.addVariant(scenario, '4.3'),
  edit.setKafkaRelease(scenario, 1, '3.7'),
  edit.setTitle(scenario, 'x'.repeat(limits.titleLength)),
]

const quorumEdits = (scenario: Scenario): Scenario[] => [
  edit.setSetting(scenario, 0, 'controller.quorum.election.backoff.max.ms', 2_000_000_000),
  addNode(scenario, true),
  addNode(scenario, false),
  removeQuorumNode(scenario, 0),
  setObserver(scenario, 1, true),
  setLinkLatency(scenario, 1, 0, 60_000),
  removeVariant(scenario, 0),
  edit.addVariant(scenario, '4.3'),
  edit.setKafkaRelease(scenario, 1, '3.9.0'),
  edit.setTitle(scenario, 'x'.repeat(limits.titleLength)),
  edit.removeFault(scenario, 0),
  edit.addFault(scenario, { at: 500, kind: 'lose message', node: 0, peer: 1, message: 'Fetch answer', on: true }),
]

const groupEdits = (scenario: Scenario): Scenario[] => [
  edit.setSetting(scenario, 0, 'auto.commit.interval.ms', 2_000_000_000),
  edit.setNodeCount(scenario, 20),
  removeVariant(scenario, 0),
  edit.addVariant(scenario, '2.3'),
  edit.setKafkaRelease(scenario, 1, '4.0'),
  edit.removeFault(scenario, 0),
  edit.addFault(scenario, { at: 500, until: 900, kind: 'move coordinator', node: 0, on: true }),
]

const editsOf = (scenario: Scenario): Scenario[] => {
  if (scenario.lab === 'groups') return groupEdits(scenario)
  if (scenario.lab === 'failover') return failoverEdits(scenario)
  if (scenario.lab === 'replication') return partitionEdits(scenario)
  return scenario.lab === 'quorum' ? quorumEdits(scenario) : clientEdits(scenario)
}

describe('link format', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['the preset that the page opens with', start, 'c1.two-dead.1'],
    ['a changed setting', edit.setSetting(start, 1, SETUP, 5000), 'c1.e.two-dead.1&v2.socket.connection.setup.timeout.ms=5000.'],
    ['another release', edit.setKafkaRelease(start, 0, '3.9'), 'c1.e.two-dead.1&v1.kafka=3.9.'],
    ['another latency', edit.setWorld(start, { latency: 200 }), 'c1.e.two-dead.1&latency=200.'],
    ['more brokers', edit.setNodeCount(start, 20), 'c1.e.two-dead.1&nodes=20.'],
    ['a fault that ends', edit.updateFault(start, 0, { until: 60_000 }), 'c1.e.two-dead.1&f1=black-hole,1,0-60000.'],
    ['a removed fault', edit.removeFault(start, 1), 'c1.e.two-dead.1&faults=1.'],
    ['a cut link', edit.addFault(start, { at: 5, kind: 'cut link', node: 2, way: 'to broker', on: false }), 'c1.e.two-dead.1&faults=3&f3=cut-link,3,5,to-broker,off.'],
    ['an added variant', edit.addVariant(start, '4.4'), 'c1.e.two-dead.1&variants=3&v3.kafka=4.4.'],
    ['a value kept for another release', edit.setSetting(start, 0, SETUP, 5000), 'c1.e.two-dead.1&v1.parked.socket.connection.setup.timeout.ms=5000.'],
    ['a title', edit.setTitle(start, 'Why 131 s? & so on'), 'c1.e.two-dead.1&title=Why+131+s%3F+%26+so+on.'],
    ['a behavior switch', edit.setSwitchOverrides(start, 0, { nodeChoice: 'oldest attempt' }), 'c1.e.two-dead.1&v1.knob.nodeChoice=oldest+attempt.'],
    ['producer switches', edit.setSwitchOverrides(start, 1, { 'producer.newTopic': 'at once, looked through', 'producer.mutes': false }), 'c1.e.two-dead.1&v2.knob.producer.mutes=false&v2.knob.producer.newTopic=at+once,+looked+through.'],
    ['a view', edit.setView(start, { from: 0, to: 20_300.5, playhead: 10_047, selected: [1, 31], axis: 'linear' }), 'c1.e.two-dead.1&from=0&to=20300.5&playhead=10047&selected=2,31&axis=linear.'],
    ['a loss of one message at one address', edit.addFault(start, { at: 5, until: 9, kind: 'lose message', node: 2, address: 3, message: 'SYN-ACK', nth: 2, on: true }), 'c1.e.two-dead.1&faults=3&f3=lose-message,3,5-9&f3.address=3&f3.message=SYN-ACK&f3.nth=2.'],
    ['a slow link', edit.addFault(start, { at: 5, kind: 'slow link', node: 2, way: 'from broker', slower: 250, on: true }), 'c1.e.two-dead.1&faults=3&f3=slow-link,3,5,from-broker&f3.slower=250.'],
    ['a host that a router calls unreachable', edit.updateFault(start, 1, { kind: 'unreachable', by: 'ICMP net' }), 'c1.e.two-dead.1&f2=unreachable,2,0&f2.by=ICMP-net.'],
    ['a firewall that lost its state', edit.updateFault(start, 1, { kind: 'forget connections', resets: false }), 'c1.e.two-dead.1&f2=forget-connections,2,0&f2.resets=no.'],
    ['another kernel with its sysctls', edit.setWorld(start, { kernel: { release: '6.15', synRetries: 2, linearTimeouts: 0, rtoMax: 60_000, dataRetries: 8, userTimeout: 30_000, keepalive: { idle: 60_000, interval: 10_000, probes: 3 }, wheel: { hz: 250, phase: 17 } } }), 'c1.e.two-dead.1&kernel=6.15-2-0&kernel.rtoMax=60000&kernel.dataRetries=8&kernel.userTimeout=30000&kernel.keepalive=60000-10000-3&kernel.wheel=250-17.'],
    ['a kernel and a fault of one variant', edit.setVariantFault(edit.setVariantWorld(start, 1, { kernel: { release: '3.0', synRetries: 5, linearTimeouts: 0, userTimeout: 0 } }), 1, 0, false), 'c1.e.two-dead.1&v2.kernel=3.0-5-0&v2.kernel.userTimeout=0&v2.faults=1-off.'],
    ['a broker that left', edit.setNode(start, 1, { membership: 'left' }), 'c1.e.two-dead.1&n2.membership=left.'],
    ['a busy bootstrap server', edit.setWorld(start, { workload: { kind: 'busy', node: 1 } }), 'c1.e.two-dead.1&workload=busy,2.'],
    ['a comparison', edit.setView(start, { brush: [0.5, 100], overlay: [1, 0], only: 'differences' }), 'c1.e.two-dead.1&brush=0.5,100&overlay=2,1&only=differences.'],
    ['an open partition', edit.setView(start, { opened: ['partition 0', 50] }), 'c1.e.two-dead.1&opened=partition+0,51.'],
    ['a scenario converted to the Requests lab', records(start), 'c1.e.two-dead.1&lab=requests&workload=produce&partitions=3&recordsPerBatch=2&topicKnown=no&metadataLag=500&calls=3&c1=send,0&c1.partition=2&c1.count=10&c1.every=100&c2=flush,5000&c3=close,6000&c3.timeout=0.'],
    ['a partly unresponsive broker', edit.updateFault(start, 0, { kind: 'mute', answers: 'all but PRODUCE' }), 'c1.e.two-dead.1&f1=mute,1,0&f1.answers=all-but-PRODUCE.'],
    ['a leader that moves', edit.updateFault(start, 0, { kind: 'take over', partition: 0 }), 'c1.e.two-dead.1&f1=take-over,1,0&f1.partition=0.'],
    ['an error response', edit.updateFault(start, 0, { kind: 'answer error', error: 'REQUEST_TIMED_OUT' }), 'c1.e.two-dead.1&f1=answer-error,1,0&f1.error=REQUEST_TIMED_OUT.'],
    ['settings that are words', edit.setSetting(edit.setSetting(start, 1, 'acks', '1'), 1, 'enable.idempotence', 'false'), 'c1.e.two-dead.1&v2.acks=1&v2.enable.idempotence=false.'],
    ['a removed setting', edit.setSetting(presetScenario('tick'), 1, 'reconnect.backoff.max.ms', undefined), 'c1.e.tick.1&v2.reconnect.backoff.max.ms=.'],
    ['many changes', large, 'c1.z.'],
  ])('%s', (_, scenario, link) => {
    expect(encode(scenario).startsWith(link)).toBe(true)
    expect(encode(scenario)).toMatch(/^[A-Za-z0-9._,:=&+%-]*[a-z0-9]$/)
    expect(decode(encode(scenario))).toEqual({ scenario })
  })

  test('a preset link has at most 16 characters, and under 300 with an edit', () => {
    for (const { scenario } of presets) {
      expect(encode(scenario).length).toBeLessThanOrEqual(16)
      for (const link of editsOf(scenario).map(encode)) expect(link.length, link).toBeLessThan(300)
    }
  })

  test('200 faults on 20 brokers fit the link length limit', () =>
    expect(encode(large).length).toBeLessThan(limits.linkLength))

  test('the leading # and the address before it do not matter', () => {
    const scenario = edit.setWorld(start, { latency: 200 })
    expect(decode(`#${encode(scenario)}`)).toEqual({ scenario })
    expect(decode(`https://lab.example/x/?y#${encode(scenario)}\n`)).toEqual({ scenario })
  })

  test('2 concatenated links are rejected', () => {
    const twice = `${encode(start)}#${encode(large)}`
    expect(decode(twice)).toEqual({ problem: expect.stringMatching(/^This text contains more than one link/) })
    expect(decode(`https://lab.example/#${twice}`)).toEqual({
      problem: expect.stringMatching(/^This text contains more than one link/),
    })
  })

  test('escaped commas do not change a link', () => {
    const scenario = edit.updateFault(start, 0, { at: 5 })
    expect(decode(encode(scenario).replaceAll(',', '%2C'))).toEqual({ scenario })
  })

  test('the largest scenario fits the limits for decoding', () => {
    const most = widest()
    expect('scenario' in parse(most)).toBe(true)
    expect(encode(most).length).toBeLessThanOrEqual(MAX_DECODE_LENGTH)
    expect(decode(encode(most))).toEqual({ scenario: most })
  })
})

/** The largest scenario: every list is full, every field is set, and few values repeat. */
function widest(): Scenario {
  const kernel: Kernel = {
    release: '6.15',
    synRetries: 127,
    linearTimeouts: 127,
    rtoMax: 119_999,
    dataRetries: 255,
    userTimeout: 86_399_999,
    keepalive: { idle: 86_399_999, interval: 86_399_998, probes: 127 },
    wheel: { hz: 1000, phase: 4095 },
  }
  const fault = (i: number): Fault => ({
    at: (i * 7_368_787) % 80_000_000,
    until: 80_000_001 + ((i * 7919) % 6_000_000),
    kind: 'slow link',
    node: (i * 7) % 20,
    address: 1 + ((i * 5) % 16),
    way: i % 3 ? 'from broker' : 'to broker',
    slower: 1 + ((i * 7919) % 60_000),
    on: i % 2 === 0,
  })
  const variant = (v: number): Scenario['variants'][number] => ({
    name: `${'v'.repeat(31)}${v}`,
    kafka: '3.9',
    config: { producer: { [SETUP]: 12_345 + v } },
    world: {
      kernel: { ...kernel, synRetries: 100 + v },
      latency: 59_999,
      jitter: true,
      seed: limits.seed - v,
      faults: Array.from({ length: limits.faults }, (_, i) => [i, (i * (v + 3)) % 5 < 2] as const),
    },
  })
  return {
    v: 1,
    lab: 'client',
    title: 't'.repeat(limits.titleLength),
    seed: limits.seed,
    until: limits.untilMs,
    world: {
      nodes: Array.from({ length: limits.nodes }, (_, i) => ({
        name: `${'n'.repeat(28)} ${i}`,
        bootstrap: true,
        addresses: 16,
        membership: 'joined',
      })),
      kernel,
      latency: 59_999,
      service: 3_599_999,
      jitter: true,
      selectOvershootMs: 1,
      faults: Array.from({ length: limits.faults }, (_, i) => fault(i)),
      workload: { kind: 'leader', node: 19 },
    },
    variants: [0, 1, 2, 3].map(variant),
  }
}

describe('properties', () => {
  test('decoding reverses encoding', () => {
    fc.assert(
      fc.property(anyClientScenario, (scenario) => void expect(decode(encode(scenario))).toEqual({ scenario })),
      { numRuns: sampledRuns(300) },
    )
  })

  test('a changed character is always detected', () => {
    const links = [large, edit.setSetting(start, 1, SETUP, 5000)].map(encode)
    fc.assert(
      fc.property(fc.constantFrom(...links), fc.nat(), fc.constantFrom(...'aB0-_.&=+%é'), (link, at, letter) => {
        const place = at % link.length
        if (link[place] === letter) return
        const decoded = decode(link.slice(0, place) + letter + link.slice(place + 1))
        expect('problem' in decoded && decoded.problem).toMatch(/\.$/)
      }),
      { numRuns: sampledRuns(500) },
    )
  })

  test('a truncated link is always detected', () => {
    for (const link of [large, edit.setSetting(start, 1, SETUP, 5000), start].map(encode)) {
      for (let length = 0; length < link.length; length++)
        expect(decode(link.slice(0, length))).toHaveProperty('problem')
    }
  })

  test('decoding never throws', () => {
    fc.assert(
      fc.property(fc.string({ maxLength: 200 }), (text) => 'problem' in decode(text) || 'scenario' in decode(text)),
    )
    fc.assert(
      fc.property(
        fc.string({ maxLength: 200 }),
        (text) => 'problem' in decode(sealed(`c1.e.two-dead.1&${text}`)) || true,
      ),
    )
  })

  test('bytes survive base64url', () => {
    fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 50 }),
        (bytes) => void expect(fromBase64url(toBase64url(bytes))).toEqual(bytes),
      ),
    )
    for (const text of ['A', 'AAAAA', 'AA=A', 'A A', 'é']) expect(fromBase64url(text)).toBeUndefined()
  })
})

describe('an invalid link reports what failed, what was loaded and what to do', () => {
  const json = JSON.stringify(start)
  const edited = encode(edit.setSetting(edit.setWorld(start, { latency: 200 }), 1, SETUP, 5000))
  // biome-ignore format: a case is one line.
  test.each<[string, string, RegExp, boolean]>([
    ['nothing', '', /not a complete Timeout Lab link/, false],
    ['garbage', 'hello world', /not a complete Timeout Lab link/, false],
    ['a link of something else', 'L2Zvbw==', /not a complete Timeout Lab link/, false],
    ['an unknown codec', 'c0.two-dead.1', /^Another version of Timeout Lab.*Reload/, false],
    ['a newer codec', 'c2.two-dead.1', /newer version of Timeout Lab.*Reload/, false],
    ['an unknown preset', 'c1.three-dead.1', /does not have.*Reload/, false],
    ['a future revision', 'c1.two-dead.99', /does not have/, false],
    ['a link over the length limit', `c1.z.${'A'.repeat(MAX_DECODE_LENGTH)}`, /16005 characters. The limit is 16000/, false],
    ['a readable link that was cut', edited.slice(0, -20), /end of this link is missing.*The readable part was loaded/, true],
    ['a readable link that somebody changed', edited.replace('=5000', '=6000'), /checksum does not match.*The readable part was loaded/, true],
    ['a link with an appended parameter', `${edited}&v1.linger.ms=5`, /extra text at the end.*was loaded/, true],
    ['a compressed link with an appended parameter', `${encode(large)}&seed=5`, /extra text at the end.*Copy/, false],
    ['a truncated preset name', '#c1.two-de', /end of this link is missing.*Copy/, false],
    ['a preset name without its revision', '#c1.two-dead.', /end of this link is missing.*Copy/, false],
    ['a link that was cut to its codec', '#c1.', /end of this link is missing.*Copy/, false],
    ['a truncated compressed link', encode(large).slice(0, -20), /end of this link is missing.*Nothing was loaded.*Copy/, false],
    ['a damaged compressed link', encode(large).replace(/.(?=.{40}$)/, (letter) => (letter === 'A' ? 'B' : 'A')), /damaged.*Nothing/, false],
    ['invalid compressed data', sealed('c1.z.AAAA'), /cannot be decompressed/, false],
    ['no base64url', sealed('c1.z.A A*A'), /cannot be decompressed/, false],
    ['compressed text that is not JSON', packed('hello'), /link is not valid/, false],
    ['an inflate bomb', packed(`"${' '.repeat(9_000_000)}"`), /cannot be decompressed/, false],
    ['deep nesting', packed('['.repeat(30_000)), /link is not valid/, false],
    ['wrong types', packed(json.replace('"latency":1', '"latency":"1"')), /not valid. world.latency: The latency must be a number, not a string.*The valid part was loaded/, true],
    ['a future version of the format', packed(json.replace('"v":1', '"v":2')), /not valid. v: A newer version/, true],
    ['a billion brokers', sealed('c1.e.two-dead.1&nodes=1000000000'), /too many brokers \(1000000000\). Use 1 to 60/, true],
    ['more than a list can hold', sealed('c1.e.two-dead.1&nodes=99999999999'), /not valid. world.nodes/, false],
    ['a prototype key', packed(json.replace('{"v":1', '{"__proto__":{"polluted":1},"v":1')), /not valid. __proto__: This field is not known/, true],
    ['a prototype key in a readable link', sealed('c1.e.two-dead.1&v1.__proto__.x=1&__proto__=2&v1.__proto__=3'), /not valid. variants.0/, true],
    ['an unknown kernel field', sealed('c1.e.two-dead.1&kernel.colour=red'), /unknown parameter: kernel.colour/, true],
    ['the same in a variant', sealed('c1.e.two-dead.1&v1.kernel.colour=red'), /not valid. variants.0.config.producer.kernel.colour/, true],
    ['a fault override without a value', sealed('c1.e.two-dead.1&v1.faults=1'), /not valid. variants.0.world.faults.0.1/, true],
    ['half an overlay', sealed('c1.e.two-dead.1&overlay=1'), /not valid. view.overlay/, true],
    ['an unknown parameter', sealed('c1.e.two-dead.1&colour=red'), /unknown parameter: colour/, true],
    ['a run of a year', sealed('c1.e.two-dead.1&until=31536000000'), /not valid. until: The end of the run must be at most 86400000 ms/, true],
    ['a setting that the release lacks', sealed(`c1.e.two-dead.1&v1.${SETUP}=5`), /not in Kafka 2.6/, true],
    ['2 errors', sealed('c1.e.two-dead.1&latency=-1&seed=x'), /not valid. seed.*There is one more problem/, true],
  ])('%s', (_, link, problem, keeps) => {
    const decoded = decode(link)
    expect('problem' in decoded && decoded.problem).toMatch(problem)
    expect('kept' in decoded).toBe(keeps)
    expect(({} as { polluted?: number }).polluted).toBeUndefined()
  })

  test('the readable part is recovered', () => {
    const decoded = decode(edited.slice(0, -20))
    expect('kept' in decoded && decoded.kept).toEqual(edit.setWorld(start, { latency: 200 }))
  })

  test('an invalid scenario can be shared, and opening it reports its problems', () => {
    const decoded = decode(encode(edit.setWorld(edit.setSeed(start, 7), { latency: -5 })))
    expect('problem' in decoded && decoded.problem).toMatch(/not valid. world.latency/)
    expect('kept' in decoded && decoded.kept).toEqual(edit.setSeed(start, 7))
  })
})

type Old = { readonly link: string; readonly scenario: Scenario }
const old: Old[] = JSON.parse(readFileSync(new URL('./links.fixture.json', import.meta.url), 'utf8'))

test.each(old.map(({ link, scenario }) => [link.slice(0, 60), link, scenario] as const))(
  'the old link %s opens the same scenario',
  (_, link, scenario) => {
    expectSameScenario(decode(link), scenario, link)
  },
)
