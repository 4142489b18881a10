import type { TimelineHandle } from '../../../drawing/timeline/Timeline.tsx'

export const attachTimerGrips = (timeline: TimelineHandle): (() => void) | undefined => void timeline
