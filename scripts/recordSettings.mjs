// node scripts/recordSettings.mjs VERSION: adds the defaults and ranges of a new release to test/golden/settings*.json.gz.
// For a recorded release, it changes nothing, and exits with 1 if the jars differ. It needs Maven and a JDK.

import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { gzipSync } from 'node:zlib'
import { fetchJars } from './kafkaJars.mjs'
import { golden, orders } from './settings/recordings.mjs'
import { root } from './sources.mjs'

const [release] = process.argv.slice(2)
const args = ['-cp', join(fetchJars(release), '*'), join(root, 'scripts', 'settings', 'Definitions.java')]
const { releases } = golden
const isNew = !releases.includes(release)
const compare = (a, b) => a.localeCompare(b, 'en', { numeric: true })
const position = releases.findLastIndex((recorded) => compare(recorded, release) <= 0)
const previous = releases[position]
/** A patch release can come out after the next minor release has been recorded. */
const next = releases[position + 1]
let changes = 0

/**
 * Extends the range of the previous release, or starts a new one. `found`, a limit that was found by trying values, stays
 * as long as the definition does.
 * @type {(name: string, ranges: { from: string, to: string, found?: number }[], row: object | undefined) => void}
 */
function extend(name, ranges, row) {
  const range = ranges.find(({ from, to }) => compare(from, previous) <= 0 && compare(previous, to) <= 0)
  const { from: _, to: __, found: ___, ...recorded } = range ?? {}
  if (isDeepStrictEqual(recorded, row ?? {})) {
    if (range?.to === previous) range.to = release
    return
  }
  changes++
  console.log(`${name}: ${range ? JSON.stringify(recorded) : 'absent'} -> ${JSON.stringify(row) ?? 'absent'}`)
  if (range && range.to !== previous) {
    ranges.push({ ...range, from: next })
    range.to = previous
  }
  if (row) ranges.push({ from: release, to: release, ...row })
  ranges.sort((a, b) => compare(a.from, b.from))
}

for (const [component, rows] of Object.entries(JSON.parse(String(execFileSync('java', args, { stdio: 'pipe' }))))) {
  const settings = golden.components[component]
  for (const [key, ranges] of Object.entries(settings)) extend(`${component} ${key}`, ranges, rows[key])
  extend(`${component}, the order`, orders[component], { order: Object.keys(rows).filter((key) => key in settings) })
  if (!next) golden.present[component][1] = release
}
console.log(`Changes from the recording of ${previous}: ${changes}`)
if (isNew) {
  releases.splice(position + 1, 0, release)
  for (const [name, content] of Object.entries({ settings: golden, 'settings-order': orders }))
    writeFileSync(join(root, 'test', 'golden', `${name}.json.gz`), gzipSync(JSON.stringify(content)))
} else if (changes > 0) process.exitCode = 1
