import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { writePageArchive } from '../../scripts/pageArchive.mjs'
import { unpackPage } from '../../src/entry/cli/pageArchive.ts'

const FIRST = 'The broker is fenced when its session ends.'
const SECOND = 'The producer’s buffer is full, so send() blocks.'

const files = new Map([
  ['index.html', Buffer.from(`<p>${SECOND}</p>\n<p>${FIRST}</p>`)],
  ['assets/all.js', Buffer.from(FIRST)],
  ['assets/empty.js', Buffer.alloc(0)],
  ['assets/font.woff2', Buffer.from([...Array(256).keys()])],
])

let folder: string
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text)

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'page-archive-'))
  write('cli.js', `#!/usr/bin/env node\nconst a="${FIRST}"`)
  write('index.js', `const b="${SECOND}"`)
  writePageArchive(folder, files)
})
afterEach(() => rmSync(folder, { recursive: true }))

test('the archive returns each file byte for byte', () => expect(unpackPage(folder)).toEqual(files))

test('an installer may change the path of Node', () => {
  write('cli.js', `#!/opt/node/bin/node\nconst a="${FIRST}"`)
  expect(unpackPage(folder)).toEqual(files)
})

test('a changed script is detected', () => {
  write('index.js', `const changed="${SECOND}"`)
  expect(unpackPage(folder)).toBeUndefined()
})
