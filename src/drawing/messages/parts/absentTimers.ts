// Says which timeout a release lacks. Next to a newer release, that is why the kernel's timer decides, or none does.

import { termOf } from '../../../base/core/timers.ts'
import type { MessageHistory } from '../history.ts'
import type { DiagramParts } from './parts.ts'

/** Adds a sentence about a timeout of the question that the release lacks: at the kernel's first expiry, or as a remark if no timer runs. */
export function withAbsentTimer({ timers }: MessageHistory, parts: DiagramParts): DiagramParts {
  const absent = timers.find(
    ({ isAsked, isInterval, absence }) => isAsked && !isInterval && absence === 'not in this release',
  )
  if (!absent) return parts
  const text = `This release has no ${termOf(absent)}.`
  if (parts.bars.length === 0) return { ...parts, remark: parts.remark ?? text }
  const index = parts.bars.findIndex(({ tone, end }) => tone === 'kernel' && end === 'expired')
  if (index < 0) return parts
  const bar = parts.bars[index]
  return { ...parts, bars: parts.bars.with(index, { ...bar, ending: [...bar.ending, { text, color: 'ink' }] }) }
}
