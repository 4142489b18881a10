import { FNV_START, fnvBytes } from '../../../base/core/fnv.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'

/** FNV-1a over the digests of the variants. */
export const digestOf = (traces: readonly Trace[]): number =>
  fnvBytes(FNV_START, new Uint8Array(Uint32Array.from(traces, ({ digest }) => digest).buffer))
