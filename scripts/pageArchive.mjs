// Writes the page of the package. src/entry/cli/pageArchive.ts reads it, and explains the format.

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, constants } from 'node:zlib'

/** A shorter match takes more room as a step than it saves. */
const SHORTEST_MATCH = 24
/** Each match of that length contains a key that starts at a multiple of the stride. */
const KEY_LENGTH = 20
const STRIDE = SHORTEST_MATCH - KEY_LENGTH

/** The best quality would add many seconds to each install from a git URL. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 } }

/**
 * Splits a file into steps and the bytes that the scripts lack. Each character of a string is 1 byte.
 * @type {(text: string, scripts: string, places: Map<string, number>) => { steps: number[], rest: string }}
 */
function split(text, scripts, places) {
  const steps = []
  let [rest, done, inScripts] = ['', 0, 0]
  for (let at = 0; at < text.length; at++) {
    const place = places.get(text.slice(at, at + KEY_LENGTH))
    if (place === undefined) continue
    const shift = place - at
    let [from, to] = [at, at]
    while (from > done && text[from - 1] === scripts[from - 1 + shift]) from--
    while (to < text.length && text[to] === scripts[to + shift]) to++
    if (to - from < SHORTEST_MATCH) continue
    steps.push(from - done, from + shift - inScripts, to - from)
    rest += text.slice(done, from)
    done = to
    inScripts = to + shift
    at = to - 1
  }
  return { steps: [...steps, text.length - done, 0, 0], rest: rest + text.slice(done) }
}

/**
 * Writes the archive into the folder of the scripts.
 * @type {(folder: string, files: Map<string, Buffer>) => void}
 */
export function writePageArchive(folder, files) {
  const names = readdirSync(folder)
    .filter((name) => name.endsWith('.js'))
    .sort()
  const scripts = names.map((name) => readFileSync(join(folder, name), 'latin1').replace(/^#![^\n]*/, '')).join('')
  const places = new Map()
  for (let at = 0; at + KEY_LENGTH <= scripts.length; at += STRIDE) places.set(scripts.slice(at, at + KEY_LENGTH), at)
  const parts = [...files].map(([path, content]) => ({ path, ...split(content.toString('latin1'), scripts, places) }))
  const index = {
    scripts: names,
    files: parts.map(({ path, steps }) => ({ path, steps })),
    digest: createHash('sha256')
      .update(Buffer.concat([...files.values()]))
      .digest('hex'),
  }
  const rest = Buffer.from(parts.map((each) => each.rest).join(''), 'latin1')
  const archive = Buffer.concat([Buffer.from(`${JSON.stringify(index)}\n`), rest])
  writeFileSync(join(folder, 'page.br'), brotliCompressSync(archive, BROTLI))
}
