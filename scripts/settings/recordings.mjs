import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const read = (name) =>
  JSON.parse(gunzipSync(readFileSync(new URL(`../../test/golden/${name}.json.gz`, import.meta.url))).toString())

export const golden = read('settings')
export const orders = read('settings-order')
