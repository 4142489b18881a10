// The exit codes of `npm run replay`.

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { readRecordings } from '../../../src/entry/cli/replay/read.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'replay-'))
afterAll(() => rmSync(folder, { recursive: true }))

const recordings = readRecordings(join(root, 'test/golden/quorum.spec.jsonl.gz'))
const [first] = typeof recordings === 'string' ? [] : recordings
if (!first) throw new Error('no recording')

function replayed(...cases: readonly object[]) {
  const file = join(folder, `${cases.length}.jsonl`)
  writeFileSync(file, cases.map((each) => JSON.stringify(each)).join('\n'))
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, 'scripts/cli.mjs'), 'replay', file], {
    encoding: 'utf8',
  })
  return { status, stdout: stdout.trim().split('\n').at(-1), stderr }
}

test('a case with an unknown value prints a message and exits with 2, even if all others pass', () => {
  const odd = { ...first, id: 'odd', input: { ...(first.input as object), faults: [[10, 'freeze', 1]] } }
  const { status, stdout, stderr } = replayed(first, odd)
  expect(status).toBe(2)
  expect(stdout).toBe('1 passed, 0 failed')
  expect(stderr).toContain('odd: unreadable: input.faults[0][1]: expected one of pause, resign, append')
})

const read = (text: string) => {
  const file = join(folder, 'text.jsonl')
  writeFileSync(file, text)
  return readRecordings(file)
}

test('ignores a byte order mark and empty lines', () => {
  const line = JSON.stringify(first)
  expect(read(`\uFEFF${line}\r\n\r\n${line}\n`)).toHaveLength(2)
  expect(read(`\uFEFF${JSON.stringify({ rows: [], counts: [{}], cells: [] }, null, 2)}`)).toHaveLength(1)
})

test.each([
  ['a case over several lines', JSON.stringify(first, null, 2), 'line 1 is not a valid case'],
  ['a truncated line', `${JSON.stringify(first)}\n{"id": `, 'line 2 is not a valid case'],
])('%s is reported with the expected file format', (_, text, says) => {
  expect(read(text)).toContain(says)
  expect(read(text)).toContain('Use 1 case per line, or a document of search results.')
})

test('--help lists the layers and the exit codes', () => {
  const { status, stdout } = spawnSync(process.execPath, [join(root, 'scripts/cli.mjs'), 'replay', '--help'], {
    encoding: 'utf8',
  })
  expect(status).toBe(0)
  expect(stdout).toContain('Layers: client-calls-real, client-network,')
  expect(stdout).toContain('Exit codes: 0')
})
