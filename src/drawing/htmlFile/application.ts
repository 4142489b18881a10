// Packs the built page into a part of an HTML file. scripts/htmlFile/loader.js unpacks and starts it.

import { APPLICATION_ID } from '../../analysis/export/htmlIds.ts'
import type { OwnRun } from '../../analysis/results/picture/realRun.ts'
import { escapeXml } from '../svg/xml.ts'

export const MANIFEST_FILE = 'html-file.json'

export type Manifest = {
  readonly loader: string
  /** The main script, and then its style sheets. */
  readonly start: readonly string[]
  /** The names of the files in assets/. */
  readonly assets: readonly string[]
}

/** A call cannot have many more arguments. */
const BYTES_PER_CALL = 32_768

async function compressToBase64(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer())
  let binary = ''
  for (let at = 0; at < bytes.length; at += BYTES_PER_CALL)
    binary += String.fromCharCode(...bytes.subarray(at, at + BYTES_PER_CALL))
  return btoa(binary)
}

/** `read` gives the text of a file of the built page, by its path. Rejects if `read` does. */
export async function packApplication(
  read: (path: string) => Promise<string>,
  ownRuns?: readonly OwnRun[],
): Promise<string> {
  const { loader, start, assets }: Manifest = JSON.parse(await read(MANIFEST_FILE))
  const texts = await Promise.all(assets.map(async (name) => [name, await read(`assets/${name}`)]))
  const packed = await compressToBase64(JSON.stringify(Object.fromEntries(texts)))
  // A file that is saved again from this one copies the element, and so keeps the runs.
  const runs = ownRuns ? ` data-real-runs="${escapeXml(JSON.stringify(ownRuns))}"` : ''
  return `<div id="${APPLICATION_ID}"${runs} hidden>
<pre>${(await read('licenses.txt')).split('\n').map(escapeXml).join('\n')}</pre>
<script type="text/plain" id="packed-assets" data-start="${start.join(' ')}">${packed}</script>
<script>${loader}</script>
</div>`
}
