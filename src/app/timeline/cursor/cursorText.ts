// Describes the cursor position for screen readers.

import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { lastEvent } from '../../../analysis/results/story/notableEvents.ts'
import { formatShortInstant, isStepBased } from '../../../analysis/results/text/instantText.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { appState } from '../../state/state.ts'
import { shownUntilIn } from '../../state/view/hiddenFuture.ts'
import { selectedEvent } from '../../state/view/view.ts'

/** The time and the selected variant's last event at or before it, such as `10 s. Kafka 2.7: The client …`. */
export function describeCursor(at: number): string {
  const { run } = appState()
  const variant = selectedEvent(appState())?.variant ?? 0
  const trace = run?.traces[variant]
  const event = trace && at <= shownUntilIn(appState(), variant) ? lastEvent(trace, at) : undefined
  const description = trace && event !== undefined && run.model.events.sentence(trace, event)
  if (run === undefined || trace === undefined || event === undefined || !description)
    return formatShortInstant(run?.scenario, at)
  const ago = at - timeOf(trace, event)
  const context = [
    ...(run.scenario.variants.length > 1 ? [variantName(run.scenario, variant)] : []),
    ...(ago > 0 && !isStepBased(run.scenario) ? [`${formatDuration(ago)} earlier`] : []),
  ].join(', ')
  return `${formatShortInstant(run.scenario, at)}. ${context && `${context}: `}${description}`
}
