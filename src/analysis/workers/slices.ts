// Time slices, so that a worker handles messages during long work.

const SLICE_MS = 8

/** Calls `advance` for one slice. Returns true as soon as it does. */
export function runSlice(advance: () => boolean): boolean {
  const end = performance.now() + SLICE_MS
  do {
    if (advance()) return true
  } while (performance.now() < end)
  return false
}

/** Yields so that pending messages are delivered. A timer would wait at least 4 ms. */
export function yieldToMessages(): Promise<void> {
  const { port1: here, port2: there } = new MessageChannel()
  return new Promise((resolve) => {
    here.onmessage = () => {
      here.close()
      resolve()
    }
    there.postMessage(0)
  })
}
