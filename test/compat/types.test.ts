// A strict program that reads a value at its type of an earlier release must still compile. So no exported type may get wider.

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'

const RELEASES = ['1.8.0-7ac30e29', '1.9.0-adbedea1', '2.0.0-146f067c']
const TYPES =
  'DiagnosisReport DoctorReport Preset Problem Result ReviewReport Scenario ScenarioFile SweepReport VerifyReport'

// An assignment alone would miss an optional field that is gone, so `Complete` makes each field required.
const PROGRAM = `
import type * as Now from '../now/entry/library/index.ts'
import type * as Released from './entry/library/index.ts'
type Complete<T> = T extends object ? { [Key in keyof T]-?: Complete<T[Key]> } : T
${TYPES.split(' ')
  .map((name) => `export const read${name} = (value: Complete<Now.${name}>): Complete<Released.${name}> => value`)
  .join('\n')}
`

let folder: string

function tsc(...args) {
  const { status, stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', ...args], {
    encoding: 'utf8',
  })
  return { status, stdout }
}

function write(path, text) {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'types-'))
  for (const release of RELEASES) {
    const types = JSON.parse(String(gunzipSync(readFileSync(`test/compat/${release}/types.json.gz`))))
    for (const [path, text] of Object.entries(types)) write(join(release, path), text)
    write(join(release, 'program.ts'), PROGRAM)
  }
  const compilerOptions = { strict: true, noEmit: true, types: [], module: 'preserve', target: 'es2022' }
  write('tsconfig.json', JSON.stringify({ compilerOptions, files: RELEASES.map((release) => `${release}/program.ts`) }))
  expect(tsc('-p', 'tsconfig.library.json', '--outDir', join(folder, 'now')).status).toBe(0)
}, 60_000)

afterAll(() => rmSync(folder, { recursive: true }))

test('each released field can be read at its type', () => {
  expect(tsc('-p', folder)).toEqual({ status: 0, stdout: '' })
})

test.each([
  ['a wider type', 'readonly seed: number', 'readonly seed: number | string'],
  ['an optional field that is gone', 'readonly bothSides?:', 'readonly otherSides?:'],
])('the program does not compile with %s', (_, before, after) => {
  const path = 'now/entry/library/types.d.ts'
  const types = readFileSync(join(folder, path), 'utf8')
  expect(types).toContain(before)
  write(path, types.replaceAll(before, after))
  const { status } = tsc('-p', folder)
  write(path, types)
  expect(status).not.toBe(0)
})
