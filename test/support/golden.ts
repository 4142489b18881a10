// Reads the recordings of Kafka and Linux.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

/** The text of a recording in test/golden. */
export const readGolden = (name: string): string =>
  gunzipSync(readFileSync(new URL(`../golden/${name}.gz`, import.meta.url))).toString()
