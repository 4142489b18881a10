// The learner's progress in the course.

import { readStored, writeStored } from './localStorage.ts'

/** The number of the furthest step that was shown in this browser, or 0. */
export const progressIn = (lesson: string): number => Number(readStored(`learn.${lesson}`)) || 0

export const recordProgress = (lesson: string, step: number): void =>
  writeStored(`learn.${lesson}`, String(Math.max(step, progressIn(lesson))))
