// What earlier releases offered. Each has a folder in test/compat, named after its version and commit.

import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'

/** Unpacks a file that ends in .gz. */
export const readStored = (path: string): Buffer =>
  path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)

export const readJsonLines = (path: string) =>
  readStored(path)
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

function releaseOf(name: string) {
  const folder = fileURLToPath(new URL(`../compat/${name}/`, import.meta.url))
  return { name, folder, entries: readJsonLines(`${folder}links.jsonl.gz`) }
}

/** It had links and scenario files, but no package. */
export const firstRelease = releaseOf('0.1.0-23c1ba3')

/** Links of codec c1, each with its scenario and the digests of its runs. */
export const corpus = firstRelease.entries

/** `surface` lists the exports, commands and formats of the package. `pinned` has the entries whose results must stay. */
export const packagedReleases = [
  '0.1.0-971d93af',
  '1.0.0-d81b152a',
  '1.1.0-a7aa809c',
  '1.2.0-5410a965',
  '1.3.0-62ddca0a',
  '1.4.0-10661230',
  '1.5.0-e98eadd6',
  '1.6.0-18011d79',
  '1.7.0-f280ff20',
  '1.8.0-7ac30e29',
  '1.9.0-adbedea1',
  '2.0.0-146f067c',
]
  .map(releaseOf)
  .map((release) => ({
    ...release,
    // A reduced run is an estimate, which a later release may improve.
    pinned: release.entries.filter(({ reduced }) => !reduced),
    surface: JSON.parse(readFileSync(`${release.folder}surface.json`, 'utf8')),
  }))
