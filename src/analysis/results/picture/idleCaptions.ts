// The captions of a timer's lane that has no period, from long to short: "Kafka 0.8.2 does not have this timeout".

import type { TimerAbsence } from '../../../base/core/timers.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import type { CaptionContext } from './captionSlots.ts'
import type { ShownTimer } from './shownPeriods.ts'

const NOT_RUNNING = 'Does not run here'

/** Returns why the variant lacks a timer, or why it does not run. */
export function idleCaptionsOf({ timer, all }: ShownTimer, context: CaptionContext): string[] {
  const { absence, withoutPeriod, isInterval } = timer
  if (absence === 'not in this release') return [lackOf(isInterval ? 'timer' : 'timeout', context), NOT_RUNNING]
  if (absence) return [ABSENCES[absence], NOT_RUNNING]
  if (context.at < Infinity) return ['Has not started yet']
  if (!withoutPeriod) return [NOT_RUNNING]
  // A figure draws only the periods during its wait, so the timer can have others.
  if (all.length > 0) return [`Does not run here, because ${withoutPeriod}`, NOT_RUNNING]
  return [`Never starts, because ${withoutPeriod}`, 'Never starts']
}

/** A behavior switch can remove a timer that the release has. */
function lackOf(noun: string, { run, variant }: CaptionContext): string {
  const { kafka, knobs = {} } = run.scenario.variants[variant]
  const isChanged = Object.keys(knobs).length > 0
  return `${isChanged ? 'This variant' : releaseName(kafka)} does not have this ${noun}`
}

const ABSENCES: { readonly [absence in Exclude<TimerAbsence, 'not in this release'>]: string } = {
  'not in this client': 'This client does not have this timer',
  'not in librdkafka': 'librdkafka does not have this timeout',
  'not in this variant': 'This variant does not have this limit',
  'not in the consumer protocol': 'The consumer protocol does not have this timer',
  'not with ZooKeeper': 'A cluster with ZooKeeper does not have this timeout',
  'not with 1 voter': 'A single controller does not need this timeout',
  'not with auto-commit': 'Does not run, because the consumer uses auto-commit',
  'not before send() returns': 'Does not start before send() returns',
  'not set': 'The application does not set this timeout',
  'never blocks': 'This call never blocks',
  'no delay': 'Set to 0, so the coordinator does not wait',
  'turned off': 'This timer is turned off',
  'socket.timeout.ms expires first': 'Does not matter, because socket.timeout.ms expires first',
}
