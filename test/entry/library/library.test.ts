// The example and the types of the installed package are tested in browser/install.spec.ts.

import { expect, test, vi } from 'vitest'
import { fromLink, parse, presets, run, ScenarioError, toLink } from '../../../src/entry/library/index.ts'
import { labs } from '../../support/labs.ts'

test.each(labs)('a run in $title is plain data, and the same by name and by object', ({ name }) => {
  const { id, scenario } = presets.find((preset) => preset.scenario.lab === name)!
  expect(run(scenario)).toStrictEqual(JSON.parse(JSON.stringify(run(id))))
})

test('a result has events only on request', () => {
  expect(run('two-dead-of-three').variants[0]).not.toHaveProperty('events')
  expect(run('two-dead-of-three', { events: true }).variants[0].events![0].at).toBe(0)
})

test('a changed scenario comes back from its link', () => {
  const scenario = { ...presets[0].scenario, seed: 7 }
  expect(fromLink(`https://example.com/${toLink(scenario)}`)).toEqual(scenario)
})

test('text, bytes and an object give the same scenario', () => {
  const input = { lab: 'quorum', seed: 7 }
  expect(parse(input)).toMatchObject(input)
  expect(parse(JSON.stringify(input))).toEqual(parse(input))
  expect(parse(Buffer.from(JSON.stringify(input)))).toEqual(parse(input))
})

test('changing a returned scenario does not change the preset', () => {
  const [{ id, scenario }] = presets
  for (const { world } of [fromLink(toLink(id)), run(id).scenario]) Object.assign(world, { latency: 999 })
  expect(run(id).scenario).toEqual(scenario)
})

test('an unknown key is a warning, printed unless the caller handles it', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  const onWarning = vi.fn()
  parse({ lab: 'client', owner: 'me' }, { onWarning })
  run({ lab: 'client', team: 'ours' })
  const printed = warn.mock.calls.flat()
  warn.mockRestore()
  expect(onWarning).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ path: 'owner' }))
  expect(printed).toEqual([expect.stringContaining('team')])
})

test.each([
  ['an unknown preset', () => run('two-ded'), /no preset 'two-ded'/],
  ['invalid values', () => run({ seed: -1, world: { latency: -1 } }), /^(?=.*seed: )(?=.*world.latency: )/s],
  ['invalid JSON', () => parse('{ "lab": }'), /line 1/i],
  ['a truncated link', () => fromLink('#c1.e.two-dead.1&seed=4'), /end of this link is missing/],
  ['a link to an invalid scenario', () => toLink({ lab: 'client', seed: -1 }), /^seed: /],
])('the error for %s names the cause', (_, call, message) => {
  expect(call).toThrow(ScenarioError)
  expect(call).toThrow(message)
})
