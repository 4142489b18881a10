// The library's exports, and the commands with their flags, exit codes and formats. A later release may only add to them.

import { afterEach, describe, expect, test, vi } from 'vitest'
import { placeOf } from '../../src/analysis/learn/course.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import * as library from '../../src/entry/library/index.ts'
import { command } from '../support/command.ts'
import { packagedReleases, readStored } from '../support/corpus.ts'
import { reportsOf } from './reports.ts'
import { assertData, assertIncludes, assertOutput, needsBuiltPage, pathsOf, typeOf } from './surface.ts'

const exported = { ...library }

afterEach(() => vi.unstubAllEnvs())

describe.each(packagedReleases)('$name', (release) => {
  const { folder, surface } = release
  const { libraryCalls = [], labs = [], shapes, runKeys } = surface
  const calls = surface.calls.filter((call) => !needsBuiltPage(call))

  /** A call names a file of its own release, or one of an earlier release as `../COMMIT/FILE`. */
  function inFolder(argument) {
    const [, commit, file] =
      /^(?:\.\.\/(\w+)\/)?([\w-]+\.(?:jsonl?|csv|properties|yaml|conf|ini|log))$/.exec(argument) ?? []
    if (!file) return argument
    return (commit ? packagedReleases.find(({ name }) => name.endsWith(commit)).folder : folder) + file
  }

  const checkLibraryCall = memoize(async (call) => {
    const returned = exported[call.name](...call.args)
    expect(returned instanceof Promise).toBe(Boolean(call.isAsync))
    if (!call.rejects) return assertData(surface, call, await returned)
    await expect(returned).rejects.toMatchObject({ name: 'ScenarioError' })
    return []
  })

  const checkCommand = memoize(async (call) => {
    for (const [name, value] of Object.entries(call.env ?? {})) vi.stubEnv(name, value)
    const stdin = call.stdinFile ? readStored(folder + call.stdinFile) : call.stdin
    const output = await command(call.args.map(inFolder), stdin)
    if (call.system) expect(library.fromLink(JSON.parse(output.stdout).link)).toMatchObject(call.system)
    return assertOutput(surface, call, output)
  })

  const checkInputs = memoize(async ({ scenario, inputIds, measures }) => {
    const listed = JSON.parse((await command('inputs - --format json', JSON.stringify(scenario))).stdout)
    assertIncludes(
      listed.inputs.map(({ id }) => id),
      inputIds,
    )
    assertIncludes(
      listed.measures.map(({ id, unit }) => `${id}:${unit}`),
      measures,
    )
    return assertData(surface, { type: 'inputs' }, listed)
  })

  test('the library has all exports', () => {
    const types = Object.entries(library).map(([name, value]) => [name, typeOf(value)])
    expect(Object.fromEntries(types)).toMatchObject(surface.exports)
  })

  test('the library has all presets, with their fields', () => {
    assertIncludes(
      library.presets.map(({ id }) => id),
      surface.presetIds,
    )
    for (const preset of library.presets) assertIncludes(Object.keys(preset), surface.presetFields)
  })

  test('an error lists its problems', () => {
    const problem = Object.fromEntries(surface.problemFields.map((field) => [field, expect.any(String)]))
    expect(() => library.parse({ lab: 'client', until: -1 })).toThrow(
      expect.objectContaining({ name: 'ScenarioError', problems: [expect.objectContaining(problem)] }),
    )
  })

  test.each(libraryCalls)('%#: $name keeps its result', (call) => checkLibraryCall(call))

  test.each(calls)('%#: $args.0 keeps its exit code and output', (call) => checkCommand(call))

  test.each(labs)('$scenario.lab keeps its inputs and measures', (lab) => checkInputs(lab))

  test.each(Object.entries(surface.flags))('%s keeps its flags', async (name, flags) => {
    const { code, stdout } = await command([name, '--help'])
    expect(code).toBe(0)
    assertIncludes(stdout.match(/--[a-z-]+/g), flags)
  })

  test.each(Object.entries(surface.page?.lessonSteps ?? {}))('the lesson %s keeps its %i steps', (id, steps) =>
    expect(placeOf(`learn/${id}/${steps}`)).toMatchObject({ lesson: { id }, step: steps - 1 }),
  )

  if (runKeys)
    test('a result has all its keys', () =>
      assertIncludes(pathsOf(library.run('clean-resign', { events: true })), runKeys))

  // A single output cannot show that an optional key was renamed.
  if (shapes)
    test('each run has its shape, and each key with a + is in some output', async () => {
      const found = reportsOf(release).map((report) => assertData(surface, { type: 'run' }, report))
      for (const call of libraryCalls) found.push(await checkLibraryCall(call))
      for (const call of calls) found.push(await checkCommand(call))
      for (const lab of labs) found.push(await checkInputs(lab))
      const declared = Object.keys(shapes).flatMap((name) => Object.keys(shapes[name]).map((key) => `${name}.${key}`))
      assertIncludes(
        found.flat(),
        declared.filter((key) => key.endsWith('+')),
      )
    })
})
