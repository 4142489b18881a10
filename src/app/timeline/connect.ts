import type { PictureHandle } from '../../drawing/timeline/Timeline.tsx'
import { followPlayhead } from './cursor/followPlayhead.ts'
import { registerTimeline } from './zoom.ts'

/** Lets buttons, keys and playback control the timeline or the Messages view. Returns a function that disconnects them. */
export function connect(timeline: PictureHandle): () => void {
  const stops = [registerTimeline(timeline), followPlayhead(timeline)]
  return () => {
    for (const stop of stops) stop()
  }
}
