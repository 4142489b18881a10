import type { Track } from '../../core/lanes/lane.ts'

/** Memoizes a function per track. */
export function memoizePerTrack<T extends object>(compute: (track: Track) => T): (track: Track) => T {
  const known = new WeakMap<Track, T>()
  return (track) => {
    if (!known.has(track)) known.set(track, compute(track))
    return known.get(track) as T
  }
}
