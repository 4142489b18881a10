import { describe, expect, test } from 'vitest'
import { compareReadings, thresholds } from '../../../src/analysis/results/compare.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { withoutPrefix } from '../../../src/base/kafka/settings/consumerKeys.ts'
import { librdkafkaKeyOf } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf, setInput } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { helps, timersIn } from './helps.ts'

const distinct = <Case>(cases: (readonly [string, Case])[]) => [...new Map(cases)]

test('each timer says when it starts and stops, what its expiry does, and its source', () => {
  const incomplete = helps.filter(({ help }) => !(help?.starts && help.stops && help.expiry && help.source))
  expect([...new Set(incomplete.map(({ scenario, timer }) => `${scenario.lab} ${timer.id}`))]).toEqual([])
  const texts = helps.flatMap(({ help }) => Object.values(help).filter((text) => typeof text === 'string'))
  expect(texts.filter((text) => /undefined|NaN|\s\s/.test(text))).toEqual([])
})

test('the diagnosis maps the message of each timer back to that timer', () => {
  const logged = helps.filter(({ help, timer }) => help?.log && !timer.absence)
  const wrong = distinct(
    logged.map((each) => [`${each.timer.input} ${each.version} ${each.help.log}`, each] as const),
  ).flatMap(([, { name, version, timer, help, isLibrdkafka }]) => {
    const { matches } = diagnosisOf(readLog(`Kafka version: ${version}\n${help.log}`))
    const keys = [timer.input, ...(timer.otherKeys ?? [])].flatMap((key) =>
      key ? withoutPrefix(isLibrdkafka ? librdkafkaKeyOf(key) : key) : [],
    )
    const found = matches[0]?.timers ?? []
    return found.some((key) => keys.includes(key)) ? [] : `${name}: "${help.log}" gives [${found}], not [${keys}]`
  })
  expect(wrong).toEqual([])
  expect(new Set(logged.map(({ scenario }) => scenario.lab))).toEqual(
    new Set(helps.map(({ scenario }) => scenario.lab)),
  )
})

describe('in an example, changing its timer improves the result', () => {
  const examples = distinct(
    helps.flatMap(({ help, timer }) =>
      (['tooShort', 'tooLong'] as const).flatMap((side) => {
        const example = help?.[side] && { timer: timer.id, variant: 0, ...help[side], side }
        return example ? [[`${example.timer} is ${side} in ${example.preset}`, example] as const] : []
      }),
    ),
  )

  test('there are examples', () => expect(examples.length).toBeGreaterThan(0))

  test.each(examples)('%s', (_, { preset, lab, variant, timer, measure, side }) => {
    const { scenario } = presetOf(preset)
    expect(scenario.lab).toBe(lab)
    const input = inputOf(scenario, timersIn(scenario, variant).find(({ id }) => id === timer).input)
    const before = runScenario(scenario)
    const id = measure ?? chooseMainMeasure(before)
    const isBetterWith = (factor: number): boolean => {
      const value = Math.round(Number(input.get(scenario, variant)) * (side === 'tooShort' ? factor : 1 / factor))
      const { readings } = runScenario(setInput(scenario, input, [variant], value))
      const [was, is] = [before.readings[variant][id], readings[variant][id]]
      return compareReadings(labOf(scenario).measures[id], was, is, thresholds.sameCase) === 'better'
    }
    expect([2, 4, 10].some(isBetterWith)).toBe(true)
  })
})
