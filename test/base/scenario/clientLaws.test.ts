// What holds for generated scenarios with any mix of clients.

import { describe, expect, test } from 'vitest'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { scaleToInt, uniform } from '../../../src/base/core/random.ts'
import { clients, usesLibrdkafka } from '../../../src/base/kafka/clients.ts'
import { effectiveSettings } from '../../../src/base/kafka/settings/effective.ts'
import { settingKeys, settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import { librdkafkaKeyOf } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { translatedValues } from '../../../src/base/scenario/edit/clientSettings.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { addComparedRelease } from '../../../src/base/scenario/edit/compareRelease.ts'
import { copyVariant, setKafkaRelease } from '../../../src/base/scenario/edit/edit.ts'
import { fromFile, fromValue, toFile } from '../../../src/base/scenario/file.ts'
import { changedValuesOf } from '../../../src/base/scenario/inputs/changedValues.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { linkParamsOf } from '../../../src/base/scenario/link/params.ts'
import { inputFromParams } from '../../../src/base/scenario/link/readParams.ts'
import { readLinkedBaseline, writeBaselineText } from '../../../src/base/scenario/link/was.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { setSwitch, switchesOf, switchNamed } from '../../../src/base/scenario/switches.ts'
import { clientRolesOf } from '../../../src/base/scenario/variantClients.ts'
import { packed } from '../../support/compressedLink.ts'
import { SEED } from '../../support/propertySeed.ts'

type Choose = <T>(options: readonly T[]) => T

function chooser(name: string): Choose {
  let draws = 0
  return (options) => options[scaleToInt(uniform(SEED, 'clients', name, draws++), options.length)]
}

function valid(result: ReturnType<typeof fromValue>): Scenario {
  if ('problems' in result) throw new Error(JSON.stringify(result.problems))
  return result.scenario
}

/** Kafka accepts a few values that the simulator refuses, so no stored scenario has them. */
const isBeyondSimulator = (scenario: Scenario) => parse(scenario).problems?.some(({ kafka }) => kafka === 'accepts')

const unlessRejected = (before: Scenario, after: Scenario): Scenario =>
  configRejectionsOf(after).length > 0 || isBeyondSimulator(after) ? before : after

/** Changes some settings, as the drawer does. */
function withSettings(scenario: Scenario, choose: Choose, numbers: readonly number[]): Scenario {
  return arrayOf(8, () => choose([...scenario.variants.keys()])).reduce((before, variant) => {
    const input = choose(
      inputsOf(before).filter((each) => settingKeys.includes(each.id) && each.get(before, variant) !== undefined),
    )
    const value = input.choices ? choose(input.choices(before, variant))[0] : choose(numbers)
    return unlessRejected(
      before,
      input.set(before, [variant], input.id === 'buffer.memory' ? 1024 * Number(value) : value),
    )
  }, scenario)
}

const USUAL = [4, 1000, 2500, 20_000, 200_000]

function javaScenario(n: number, numbers = USUAL): Scenario {
  const choose = chooser(`java ${n}`)
  const lab = ['client', 'requests', 'failover'][n % 3]
  const variants = arrayOf(choose([1, 2, 3]), () => ({ kafka: choose(labOf({ lab }).releases).id }))
  const world = lab === 'failover' ? { workload: { consumers: 2 } } : {}
  return valid(parse(withSettings(valid(fromValue({ lab, world, variants })), choose, numbers)))
}

function mixedScenario(n: number): Scenario {
  const choose = chooser(`mixed ${n}`)
  const java = javaScenario(n)
  let scenario = choose([java, java, valid(parse({ ...java, targets: { producer: 'librdkafka' } }))])
  for (const variant of scenario.variants.keys())
    for (const role of clientRolesOf(scenario))
      scenario = unlessRejected(scenario, setClient(scenario, variant, role, choose(clients)))
  return withSettings(scenario, choose, USUAL)
}

const numbers = arrayOf(24, (n) => n)

describe.each(numbers)('generated scenario %i', (n) => {
  test('is the same after parse, a file and a link, also after edits', () => {
    const mixed = mixedScenario(n)
    const edits = [mixed, copyVariant(mixed, 0), setKafkaRelease(mixed, 0, '4.3'), addComparedRelease(mixed, '4.2')]
    for (const scenario of edits.filter((each) => configRejectionsOf(each).length === 0)) {
      expect(parse(scenario)).toEqual({ scenario })
      expect(fromFile(toFile(scenario))).toMatchObject({ scenario })
      expect(decode(encode(scenario))).toEqual({ scenario })
      // A long link is compressed JSON, which does not test the parameters.
      expect(parse(inputFromParams(linkParamsOf(scenario)).input)).toEqual({ scenario })
    }
  })

  test('has no warning as a file', () => {
    const scenario = mixedScenario(n)
    const ofClients = fromFile(toFile(scenario)).warnings?.filter(({ path }) => !path.includes('.parked.'))
    expect(ofClients ?? []).toEqual([])
  })

  test('loses nothing on the way to librdkafka and back', () => {
    const scenario = javaScenario(n)
    for (const role of clientRolesOf(scenario))
      expect(setClient(setClient(scenario, 0, role, 'librdkafka'), 0, role, 'java')).toEqual(scenario)
  })

  test('has 1 change after a change of a client, which `was` and the reset undo', () => {
    const was = mixedScenario(n)
    const other = usesLibrdkafka(was.variants[0], 'producer') ? 'java' : 'librdkafka'
    const scenario = setClient(was, 0, 'producer', other)
    const changes = changedValuesOf(scenario, was)
    expect(changes.map(({ id }) => id)).toEqual(['producerClient'])
    const unnamed = (of?: Scenario) => of?.variants.map(({ name: _, ...variant }) => variant)
    expect(unnamed(changes[0].reset(scenario))).toEqual(unnamed(was))
    expect(unnamed(readLinkedBaseline({ ...scenario, view: { was: writeBaselineText(was, scenario) } }))).toEqual(
      unnamed(was),
    )
  })

  test('opens with `targets`, whatever Java accepts, and then parses to itself', () => {
    const java = javaScenario(n, [0, 1, 4, 500, 400_000, 5_000_000, 2_000_000_000])
    const name = switchesOf(java, java.variants[0].kafka).at(-1)
    const switched = switchNamed(name).values.map((value) => setSwitch(java, 0, name, value))
    const stored = {
      ...switched.find(({ variants }) => variants[0].knobs),
      targets: { producer: 'librdkafka', consumers: 'librdkafka', socketTimeout: 1, ackTimeout: 700, queueRecords: 0 },
    }
    const scenario = valid(parse(stored))
    expect(configRejectionsOf(scenario)).toEqual([])
    expect(scenario.variants[0].knobs).toBeUndefined()
    expect(parse(scenario)).toEqual({ scenario })
    const { v: _, ...handWritten } = stored
    expect(valid(fromValue(handWritten)).variants.map(({ config }) => config)).toEqual(
      scenario.variants.map(({ config }) => config),
    )
  })

  test('names each value that an old link loses when its clients become librdkafka', () => {
    const java = javaScenario(n, [0, 1, 4, 500, 10_000, 400_000, 5_000_000])
    const component = componentOf(java.world.workload)
    const stored = { ...java, targets: { producer: 'librdkafka', consumers: 'librdkafka' } }
    const { scenario, warnings = [] } = decode(packed(JSON.stringify(stored)))
    const text = warnings.map(({ what }) => what).join(' ')
    for (const [index, variant] of scenario.variants.entries()) {
      const old = java.variants[index]
      const translated = translatedValues(old.config[component] ?? {}, old, variant, component)
      for (const [key, value] of Object.entries(translated)) {
        const isKept = variant.config[component]?.[key] === value
        expect(text.includes(`${key}=${value}`) || isKept, key).toBe(true)
      }
    }
    expect(decode(encode(scenario))).toEqual({ scenario })
  })

  test('keeps each stored value with `targets`, under the name of librdkafka', () => {
    const java = javaScenario(n, [1000, 2000, 9000])
    const component = componentOf(java.world.workload)
    const { variants } = valid(parse({ ...java, targets: { producer: 'librdkafka' } }))
    for (const [index, variant] of variants.entries())
      for (const [id, value] of Object.entries(java.variants[index].config[component] ?? {})) {
        const row = settingOf(variant, id, component)
        if (!row) expect(variant.parked?.[component]?.[id]).toBe(value)
        else if (!row.words && !/reconnect|in\.flight|linger/.test(id)) {
          expect(effectiveSettings(variant, component)(id), id).toBe(value)
          expect(variant.config[component]).toHaveProperty([row.client ? librdkafkaKeyOf(id) : id])
        }
      }
  })

  test('offers only the settings that its clients have', () => {
    const scenario = mixedScenario(n)
    const component = componentOf(scenario.world.workload)
    for (const input of inputsOf(scenario).filter(({ id }) => settingKeysIn(scenario).includes(id)))
      for (const [index, variant] of scenario.variants.entries()) {
        const key = input.keyIn?.(scenario, index)
        if (key) expect(settingOf(variant, key, component)?.key).toBe(key)
      }
  })
})
