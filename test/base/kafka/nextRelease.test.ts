// Adds a release that changes nothing to the table, and checks what follows from that one row.

import { describe, expect, test, vi } from 'vitest'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { encode } from '../../../src/base/scenario/link/link.ts'

const presetsBefore = allPresets().map(({ scenario }) => scenario)
const linksBefore = presetsBefore.map((scenario) => encode({ ...scenario, seed: 77 }))

// The modules below are loaded again, after the row is added.
vi.resetModules()
const { releaseTable } = await import('../../../src/base/kafka/releaseTable.ts')
const { id: previous, client, quorum } = releaseTable.at(-1)
const next = `${Number.parseInt(previous, 10) + 1}.0`
releaseTable.push({ id: next, lastPatch: `${next}.0`, client, quorum })
const { labs } = await import('../../support/labs.ts')
const { loadAll, partOf } = await import('../../../src/base/scenario/labs.ts')
const { fromFile, toFile } = await import('../../../src/base/scenario/file.ts')
const { decode } = await import('../../../src/base/scenario/link/link.ts')
const presets = await import('../../../src/base/scenario/findPreset.ts')
await loadAll('releaseNotes')
// Test files share their modules, and the next file must not get these.
vi.resetModules()

describe.each(labs.map((lab) => [lab.name, lab]))('with one more release, in the %s lab', (name, lab) => {
  test('a new scenario has it, and stores it', () => {
    expect(lab.blank.variants[0].kafka).toBe(next)
    expect(JSON.parse(toFile(lab.blank)).variants[0].kafka).toBe(next)
  })

  test('it behaves like the release before it, and its note says so', () => {
    expect(lab.behaviorOf(next)).toEqual(lab.behaviorOf(previous))
    expect(partOf(name, 'releaseNotes')[next]).toMatchObject([{ text: expect.stringMatching(/as in Kafka \d/) }])
  })

  test.each([{}, { v: 1 }, { variants: [{}] }])('the file %j still has Kafka 4.4', (fields) => {
    const { scenario } = fromFile(JSON.stringify({ lab: name, ...fields }))
    expect(scenario.variants).toMatchObject([{ name: 'Kafka 4.4', kafka: '4.4' }])
  })
})

test('one more release changes no preset and no link', () => {
  expect(presets.allPresets().map(({ scenario }) => scenario)).toEqual(presetsBefore)
  expect(linksBefore.map((link) => decode(link).scenario.variants)).toEqual(
    presetsBefore.map(({ variants }) => variants),
  )
})
