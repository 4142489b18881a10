const MAX_NAME_LENGTH = 60
const PARTS_PER_TASK = 10_000
/** A browser may read the file only after the user has confirmed the download. */
const REVOKE_AFTER_MS = 60_000

/** A file name from the letters and digits of a title. `ending` includes the dot. */
export function fileName(title: string, ending: string): string {
  const start = [...title.toLowerCase()].slice(0, MAX_NAME_LENGTH).join('')
  return (start.match(/[\p{L}\p{M}\p{N}]+/gu)?.join('-') ?? 'timeout-lab') + ending
}

/** Collects text in short tasks, so that the page responds while it writes a million events. */
export async function collectText(parts: Iterable<string>): Promise<Blob> {
  const blobs: Blob[] = []
  const pending: string[] = []
  for (const part of parts) {
    if (pending.push(part) < PARTS_PER_TASK) continue
    blobs.push(new Blob([pending.splice(0).join('')]))
    await new Promise((resolve) => setTimeout(resolve))
  }
  return new Blob([...blobs, pending.join('')])
}

export function saveFile(name: string, contents: Blob): void {
  const href = URL.createObjectURL(contents)
  Object.assign(document.createElement('a'), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), REVOKE_AFTER_MS)
}
