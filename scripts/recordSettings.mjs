// node scripts/recordSettings.mjs VERSION: adds the defaults and ranges of a new release to test/golden/settings*.json.gz.
// For a recorded release, it changes nothing, and exits with 1 if the jars differ. It needs Maven and a JDK.

import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { gzipSync } from 'node:zlib'
import { fail, fetchJars } from './kafkaJars.mjs'
import { golden, orders } from './settings/recordings.mjs'
import { root } from './sources.mjs'

const [release] = process.argv.slice(2)
const args = ['-cp', join(fetchJars(release), '*'), join(root, 'scripts', 'settings', 'Definitions.java')]
const { releases } = golden
const isNew = !releases.includes(release)
const previous = isNew ? releases.at(-1) : release
if (release.localeCompare(previous, 'en', { numeric: true }) < 0) fail(`Only a release after ${previous} can be added.`)
const position = releases.indexOf(previous)
let changes = 0

/**
 * Extends the range of the previous release, or starts a new one. `found`, a limit that was found by trying values, stays
 * as long as the definition does.
 * @type {(name: string, ranges: { from: string, to: string, found?: number }[], row: object | undefined) => void}
 */
function extend(name, ranges, row) {
  const range = ranges.find(({ from, to }) => releases.indexOf(from) <= position && position <= releases.indexOf(to))
  const { from: _, to: __, found: ___, ...recorded } = range ?? {}
  if (isDeepStrictEqual(recorded, row ?? {})) return void Object.assign(range ?? {}, { to: release })
  changes++
  console.log(`${name}: ${range ? JSON.stringify(recorded) : 'absent'} -> ${JSON.stringify(row) ?? 'absent'}`)
  if (row) ranges.push({ from: release, to: release, ...row })
}

for (const [component, rows] of Object.entries(JSON.parse(String(execFileSync('java', args, { stdio: 'pipe' }))))) {
  const settings = golden.components[component]
  for (const [key, ranges] of Object.entries(settings)) extend(`${component} ${key}`, ranges, rows[key])
  extend(`${component}, the order`, orders[component], { order: Object.keys(rows).filter((key) => key in settings) })
  golden.present[component][1] = release
}
console.log(`Changes from the recording of ${previous}: ${changes}`)
if (isNew) {
  releases.push(release)
  for (const [name, content] of Object.entries({ settings: golden, 'settings-order': orders }))
    writeFileSync(join(root, 'test', 'golden', `${name}.json.gz`), gzipSync(JSON.stringify(content)))
} else if (changes > 0) process.exitCode = 1
