// Scripts name a preset by its id or by its place in the list.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { fromLink, presets } from '../../src/entry/library/index.ts'
import { command } from '../support/command.ts'
import { packagedReleases, readStored } from '../support/corpus.ts'

const released = JSON.parse(readStored(`${packagedReleases.at(-1).folder}presets.json.gz`).toString())

const idsOf = (list) => list.map(({ id }) => id)
const runOf = ({ lab, seed, until, world, variants }) => ({
  lab,
  seed,
  until,
  world,
  variants: variants.map(({ name: _, ...variant }) => variant),
})

test('each released preset keeps its place and its run', () => {
  expect(idsOf(presets.slice(0, released.length))).toEqual(idsOf(released))
  for (const [n, { id, scenario }] of released.entries())
    expect(runOf(presets[n].scenario), id).toEqual(runOf(scenario))
})

test('the library and the command list all presets, in the same order', async () => {
  expect(idsOf(presets).sort()).toEqual(idsOf(allPresets()).sort())
  expect(JSON.parse((await command('presets --format json')).stdout).map(({ name }) => name)).toEqual(idsOf(presets))
})

test('the upgrade notes link to the earlier scenario of each id that 1.2.0 changed', () => {
  const notes = readFileSync(new URL('../../docs/upgrading.md', import.meta.url), 'utf8')
  const rows = [...notes.matchAll(/^\| `([\w-]+)` +\| `(#c1\.\S+)`/gm)]
  expect(rows).toHaveLength(13)
  for (const [, id, earlier] of rows) {
    const { link, scenario } = allPresets().find((preset) => preset.id === id)
    expect(earlier).toContain(`.${link}.`)
    expect(fromLink(earlier)).not.toEqual(scenario)
  }
})
