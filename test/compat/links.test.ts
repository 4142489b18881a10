// The links and files of the packaged releases open to the same scenarios, and give the same results.

import { describe, expect, test } from 'vitest'
import { draftProblemsOf } from '../../src/base/scenario/draftProblems.ts'
import { checkIn, parseCheck, shortHash } from '../../src/base/scenario/link/check.ts'
import { decode, encode } from '../../src/base/scenario/link/link.ts'
import { parse as migrate } from '../../src/base/scenario/parse/parse.ts'
import { fromLink, parse, toLink } from '../../src/entry/library/index.ts'
import { firstRelease, packagedReleases, readStored } from '../support/corpus.ts'
import { expectPinnedResults } from './pinnedResults.ts'
import { reportsOf } from './reports.ts'
import { withoutNewKeys } from './surface.ts'

const onWarning = ({ path, what }) => expect.fail(`warning at ${path}: ${what}`)

/** A scenario that names librdkafka in `targets` opens in its migrated form. Its digests are pinned all the same. */
const expectedFormOf = (scenario) =>
  scenario.targets?.producer || scenario.targets?.consumers ? migrate(scenario).scenario : scenario

test('the corpora are complete', () =>
  expect([firstRelease, ...packagedReleases].map(({ entries }) => entries.length)).toEqual([
    552, 353, 254, 95, 56, 36, 16, 16, 12, 9, 11, 33, 36,
  ]))

// A scenario may get a shorter link when a preset is added, and a compressed link follows the order in which
// the settings are declared. Any other change is a change of the codec.
test('each scenario is written as before', async () => {
  const hashes = [firstRelease, ...packagedReleases]
    .flatMap(({ entries }) => entries)
    .map(({ scenario }) => shortHash(encode(scenario), 6))
  await expect(`${hashes.join('\n')}\n`).toMatchFileSnapshot('writtenLinks.txt')
})

test('the page runs each scenario', () => {
  const all = [firstRelease, ...packagedReleases].flatMap(({ entries }) => entries)
  expect(all.filter(({ link }) => draftProblemsOf(decode(link).scenario).length > 0).map(({ link }) => link)).toEqual(
    [],
  )
})

describe.each(packagedReleases)('$name', (release) => {
  const { entries, pinned, folder, surface } = release
  const presetWording = new Set(
    entries
      .filter(({ kind }) => kind === 'preset')
      .flatMap(({ scenario }) => [scenario.title, ...scenario.variants.map(({ name }) => name)]),
  )

  /** Only a preset's own title and variant names may be reworded. */
  function expectSameScenario(opened, { kind, scenario: stored, link }) {
    const scenario = expectedFormOf(stored)
    const kept = (text) => (kind !== 'own' && presetWording.has(text) ? expect.any(String) : text)
    const variants = scenario.variants.map((variant) => ({ ...variant, name: kept(variant.name) }))
    expect(opened, link).toEqual({ ...scenario, title: kept(scenario.title), variants })
  }

  test('each link, file and short file opens to its scenario', () => {
    for (const entry of entries) {
      expectSameScenario(fromLink(entry.link), entry)
      expectSameScenario(parse(JSON.stringify(entry.scenario), { onWarning }), entry)
      if (entry.file) expectSameScenario(parse(entry.file, { onWarning }), entry)
    }
  })

  test('digests, results and measures change only with a corrected rule', async () => {
    const recorded = pinned.map(({ digests, results, measures }) => ({
      digests,
      results,
      ...(measures && { measures }),
    }))
    const now = reportsOf(release).map(({ variants }) => ({
      digests: variants.map(({ digest }) => digest),
      results: variants.map(({ result, ended }) => ({ value: result.value ?? null, unit: result.unit, ended })),
      measures: variants.map(({ measures }) => measures),
    }))
    await expectPinnedResults({ folder, entries: pinned }, recorded, withoutNewKeys(now, recorded))
  })

  test('a link keeps its measure, and an unchanged run passes its result check', () => {
    for (const [index, { variants, check, measure }] of reportsOf(release).entries()) {
      const { link, scenario, digests, results } = pinned[index]
      if (scenario.measure) expect(measure, link).toBe(scenario.measure)
      const isUnchanged = variants.every(
        ({ digest, result }, n) => digest === digests[n] && (result.value ?? null) === results[n].value,
      )
      if (isUnchanged && /\.r\d+-\w+$/.test(link))
        expect(parseCheck(check).variants, link).toEqual(parseCheck(checkIn(link)).variants)
    }
  })

  test.each(Object.entries(surface.exportedFiles))('the export %s opens to its scenario', (file, scenario) => {
    expect(parse(readStored(folder + file))).toEqual(expectedFormOf(scenario))
    expect(fromLink(toLink(scenario))).toEqual(expectedFormOf(scenario))
  })
})
