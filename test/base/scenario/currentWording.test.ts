import { deflateSync, strToU8 } from 'fflate'
import { describe, expect, test } from 'vitest'
import { variantName } from '../../../src/analysis/results/headline/variantNames.ts'
import { phraseOf } from '../../../src/analysis/results/headline/variantPhrase.ts'
import { FNV_START, fnvText, hex32 } from '../../../src/base/core/fnv.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { basePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { listVariantDifferences } from '../../../src/base/scenario/inputs/variantDifferences.ts'
import { toBase64url } from '../../../src/base/scenario/link/base64url.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { rewordedPresets } from '../../support/oldScenario.ts'

const withChecksum = (text: string): string => `${text}.${hex32(fnvText(FNV_START, text))}`
const compressed = (scenario: Scenario): string =>
  withChecksum(`c1.z.${toBase64url(deflateSync(strToU8(JSON.stringify(scenario))))}`)

function scenarioIn(read: ReturnType<typeof decode | typeof fromFile>): Scenario {
  if ('scenario' in read) return read.scenario
  throw new Error(JSON.stringify(read))
}

const openOldFile = (scenario: Scenario): Scenario => scenarioIn(fromFile(JSON.stringify(scenario)))

test('all presets of the corpus still exist', () => expect(rewordedPresets).toHaveLength(76))

describe('for every preset', () => {
  const each = (title: string, check: (old: Scenario, current: Scenario) => void): void =>
    test(title, () => {
      for (const { old, current } of rewordedPresets) check(old, current)
    })

  each('old files and compressed links get the current wording', (old, current) => {
    expect(openOldFile(old)).toEqual(current)
    expect(decode(compressed(old))).toEqual({ scenario: current })
  })

  each('a title or name that the user typed stays', (old, current) => {
    const retitled = (scenario: Scenario) => edit.setTitle(scenario, 'Our incident')
    const renamed = (scenario: Scenario) => edit.setVariantName(scenario, 0, 'Production')
    expect(openOldFile(retitled(old))).toEqual(retitled(current))
    expect(openOldFile(renamed(old))).toEqual(renamed(current))
  })

  each('names follow their variants when one was removed', (old, current) =>
    expect(openOldFile(removeVariant(old, 0))).toEqual(removeVariant(current, 0)),
  )

  each('an old file with another latency is still based on the preset', (old, current) =>
    expect(basePresetOf(openOldFile(edit.setWorld(old, { latency: 77 })))?.title).toBe(current.title),
  )

  each('former texts that the user types today survive a link and a file', (old) => {
    expect(decode(encode(old))).toEqual({ scenario: old })
    expect(fromFile(toFile(old))).toEqual({ scenario: old })
  })

  each('a new file has no extra field', (_, current) => expect(JSON.parse(toFile(current))).toEqual(current))
})

// biome-ignore format: a case is one line.
test.each([
  ['an unrelated edit keeps the name', 'retries.1&seed=9', 'Kafka 2.7, retries=0'],
  ['a former name is replaced', 'retries.1&v1.name=One+retry&v1.retries=1', 'Kafka 2.7, retries=1 (1)'],
  ['a name does not state a changed value', 'retries.1&v1.retries=5', 'retries=5'],
  ['a replaced name does not state a changed value', 'retries.1&v1.name=One+retry&v1.retries=5', 'retries=5'],
  ['a name does not state a changed release', 'retries.1&v1.kafka=2.8', 'Kafka 2.8, retries=0'],
  ['a name does not state a changed duration', 'block.1&v1.metadata.fetch.timeout.ms=7000', 'Kafka 0.8.2, short timeout'],
  ['a name does not state a changed latency', 'edge.1&v1.latency=5', 'Kafka 3.9.1, latency 5 ms'],
  ['the former name of another preset stays', 'retries.1&v1.name=Stopped', 'Stopped'],
])('in an old readable link, %s', (_, link, name) =>
  expect(variantName(scenarioIn(decode(withChecksum(`c1.e.${link}`))), 0)).toBe(name))

test('in an old readable link, a changed release does not hide a changed value', () => {
  const link = withChecksum('c1.e.kip1236.1&v1.kafka=4.3&v1.controller.quorum.fetch.timeout.ms=1234')
  const scenario = scenarioIn(decode(link))
  expect(phraseOf(scenario, 1, [0, 1])).toBe('in “700 ms fetch timeout”')
  expect(listVariantDifferences(scenario, [0, 1]).map(({ id }) => id)).toContain('controller.quorum.fetch.timeout.ms')
})

test('the recovered part of a truncated link gets the current wording', () =>
  expect(decode('c1.e.retries.1&v1.name=One+retry&v1.retries=1&se')).toHaveProperty(
    'kept.variants.0.name',
    'Kafka 2.7, retries=1',
  ))
