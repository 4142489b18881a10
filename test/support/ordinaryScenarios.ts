// Scenarios as a user would make them: a timed lab, 1 or 2 faults, 1 or 2 variants, and mostly default settings.
// The releases, the faults and the timers come from the lab's declarations, so the laws cover a new one by themselves.

import { arrayOf } from '../../src/base/core/arrays.ts'
import { scaleToInt, uniform } from '../../src/base/core/random.ts'
import { usesLibrdkafka } from '../../src/base/kafka/clients.ts'
import { configRejectionsOf } from '../../src/base/scenario/configRejections.ts'
import { setClient } from '../../src/base/scenario/edit/clients.ts'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { isLasting, listFaultSubjects } from '../../src/base/scenario/faultSubjects.ts'
import { parseInput } from '../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf, partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { clientRolesOf } from '../../src/base/scenario/variantClients.ts'
import { parse } from '../../src/entry/library/index.ts'
import { SEED } from './propertySeed.ts'

type Choose = <Options extends unknown[]>(...options: Options) => Options[number]

type Setup = {
  world: object
  until?: number
  /** Settings that are not timers. A variant gets one of these, if its release has it. */
  settings: Record<string, unknown>
  /** The start of each fault, and the lengths to choose from, in ms. */
  starts: [first: number, second: number]
  lengths: number[]
}

const client = (choose: Choose): Setup => ({
  world: {
    nodes: choose(1, 2, 3, 3),
    latency: choose(1, 5, 30),
    firstBroker: 0,
    workload: { kind: choose('send', 'refresh') },
  },
  settings: {},
  starts: [0, 0],
  lengths: [15_000, 25_000, 35_000, 48_000],
})

function requests(choose: Choose): Setup {
  const last = choose([], [], [{ what: 'flush', at: 6000 }], [{ what: 'close', at: 6000, timeout: 10_000 }])
  return {
    world: { workload: { calls: [{ what: 'send', count: 12, every: 500 }, ...last] } },
    settings: { acks: 1, retries: 3 },
    starts: [1000, 4000],
    lengths: [8000, 20_000, 45_000, 70_000],
  }
}

const quorum = (choose: Choose): Setup => ({
  world: { nodes: choose(3, 5), latency: choose(1, 10, 40) },
  until: 40_000,
  settings: {},
  starts: [3000, 6000],
  lengths: [4000, 8000, 20_000],
})

const groups = (choose: Choose): Setup => ({
  world: { nodes: choose(3, 4), workload: { partitions: 6, recordEvery: 500, timePerRecord: choose(1, 20) } },
  settings: { 'group.instance.id': 'per-consumer', 'partition.assignment.strategy': 'CooperativeStickyAssignor' },
  starts: [20_000, 26_000],
  lengths: [10_000, 30_000, 60_000, 90_000],
})

function failover(choose: Choose): Setup {
  const workload = {
    partitions: choose(1, 2),
    recordEvery: 500,
    consumers: choose(0, 0, 2),
    combinedNodes: choose(true, false),
  }
  return {
    world: { workload },
    settings: { 'enable.idempotence': false },
    starts: [5000, 12_000],
    lengths: [15_000, 25_000, 50_000],
  }
}

const setups = Object.entries({ client, requests, quorum, groups, failover })

/** Half of the variants have one of this many newest releases, which most users run. */
const RECENT_RELEASES = 6

function releaseOf(lab: string, choose: Choose): string {
  const { releases } = labOf({ lab })
  return choose(...choose(releases, releases.slice(-RECENT_RELEASES))).id
}

/** It prefers the usual kinds and the first node, since many other faults change no result. */
function withFault(scenario: Scenario, at: number, length: number, choose: Choose): Scenario {
  const subjects = listFaultSubjects(scenario)
  const all = [...new Set(subjects.flatMap(({ kinds }) => kinds))]
  const usual = all.filter((kind) => labOf(scenario).faults[kind].usual)
  const kind = choose(...choose(all, usual))
  const affected = subjects.filter(({ kinds }) => kinds.includes(kind))
  const { fields } = choose(...(scenario.world.faults.length > 0 ? affected : choose(affected, [affected[0]])))
  const fault = { kind, node: 0, ...fields, at, on: true }
  return addFault(scenario, isLasting(scenario, fault) ? { ...fault, until: at + length } : fault)
}

/** A value that the page or Kafka would refuse changes nothing. */
function withValue(scenario: Scenario, variant: number, id: string, value: unknown): Scenario {
  const input = inputOf(scenario, id)
  const parsed = input && parseInput(input, scenario, variant, String(value), id)
  if (!parsed || 'problem' in parsed) return scenario
  const edited = input.set(scenario, [variant], parsed.value)
  return configRejectionsOf(edited).length > 0 ? scenario : edited
}

/** A lab lists its main timers first, so those are chosen more often. */
function withTimerChanged(scenario: Scenario, variant: number, choose: Choose): Scenario {
  const inputs = partOf(scenario.lab, 'model')
    .timers(scenario, variant)
    .flatMap(({ input, absence }) => (input && !absence ? inputOf(scenario, input) : []))
  const input = choose(...choose(inputs, inputs.slice(0, 3)))
  return withValue(scenario, variant, input.id, Math.round(choose(0.1, 0.3, 0.5, 2) * input.get(scenario, variant)))
}

/** Settings that only librdkafka has, or whose default differs there. */
const librdkafkaSettings = Object.entries({
  'enable.idempotence': true,
  'queue.buffering.max.messages': 8,
  'api.version.request.timeout.ms': 3000,
  'topic.request.timeout.ms': 5000,
  'delivery.timeout.ms': 10_000,
})

/** A quarter of the scenarios of a lab with a choice of clients have librdkafka, in their last variant or in all. */
function withClients(scenario: Scenario, choose: Choose): Scenario {
  const roles = clientRolesOf(scenario)
  if (roles.length === 0 || choose(true, true, true, false)) return scenario
  let edited = scenario
  for (const variant of [...scenario.variants.keys()].slice(choose(0, -1))) {
    for (const role of choose(roles, roles, [choose(...roles)])) edited = setClient(edited, variant, role, 'librdkafka')
    const setting = choose(undefined, ...librdkafkaSettings)
    if (setting && usesLibrdkafka(edited.variants[variant], 'producer')) edited = withValue(edited, variant, ...setting)
  }
  return edited
}

function chooserOf(seed: number, purpose: string, number: number): Choose {
  let draws = 0
  return (...options) => options[scaleToInt(uniform(seed, purpose, `scenario ${number}`, draws++), options.length)]
}

/** The scenario depends only on the arguments. Consecutive numbers take the labs in turn. */
export function ordinaryScenario(number: number, seed = SEED): Scenario {
  const choose = chooserOf(seed, 'ordinary', number)
  const [lab, setupOf] = setups[number % setups.length]
  const { world, until = 'auto', settings, starts, lengths } = setupOf(choose)
  const variants = arrayOf(choose(1, 1, 2), () => ({ kafka: releaseOf(lab, choose) }))
  let scenario = parse({ lab, until, world, variants }, { onWarning() {} })
  scenario = withClients(scenario, chooserOf(seed, 'ordinary clients', number))
  for (const at of starts.slice(0, choose(1, 2))) scenario = withFault(scenario, at, choose(...lengths), choose)
  for (const variant of variants.keys()) {
    const setting = choose(undefined, undefined, ...Object.entries(settings))
    if (setting) scenario = withValue(scenario, variant, ...setting)
    for (let left = choose(0, 1, 2); left > 0; left--) scenario = withTimerChanged(scenario, variant, choose)
  }
  return parse(scenario, { onWarning() {} })
}

/** The nth scenario of one lab, or of all labs. */
export const nthScenario = (n: number, lab?: string): Scenario =>
  ordinaryScenario(lab ? n * setups.length + setups.findIndex(([name]) => name === lab) : n)

/** The first `count` scenarios, each with a name, for `test.each`. */
export const ordinaryCases = (count: number, lab?: string): [string, Scenario][] =>
  arrayOf(count, (n) => [`generated ${n}`, nthScenario(n, lab)])

/**
 * Resets the settings of each variant that Kafka rejects. That can follow from a change of the client: librdkafka accepts
 * a delivery timeout below the request timeout, and Java does not.
 */
export function withAcceptedSettings(scenario: Scenario): Scenario {
  const paths = configRejectionsOf(scenario).map(({ path }) => path)
  const isRejected = (n: number): boolean =>
    !Object.values(scenario.variants[n].clients ?? {}).includes('librdkafka') &&
    paths.some((path) => path.startsWith(`variants.${n}.`))
  return { ...scenario, variants: scenario.variants.map((each, n) => (isRejected(n) ? { ...each, config: {} } : each)) }
}
