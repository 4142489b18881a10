// Links of codec c1, each with its scenario and the digests of its runs.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { Scenario } from '../../src/scenario/scenario.ts'

type Entry = { kind: string; link: string; scenario: Scenario; rows: number[] }

export const readCorpus = (file: string) =>
  gunzipSync(readFileSync(new URL(`../compat/${file}`, import.meta.url)))
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

export const corpus: readonly Entry[] = readCorpus('0.1.0-23c1ba3/links.jsonl.gz')
