// Puts together the help of a timer. The lab has written its texts, such as when it starts and stops. The default
// differs between releases, so it is read from the table of settings: for the session timeout, it is "45 s since 3.0".

import { formatPreciseDuration } from '../core/text/duration.ts'
import type { TimerHelp, TimerHelps } from '../core/timerHelp.ts'
import type { Timer } from '../core/timers.ts'
import { clientReleases, isAfterVersion, releaseById } from '../kafka/releases.ts'
import { settingOf } from '../kafka/settings/settings.ts'
import type { Component } from '../kafka/settings/types.ts'
import { componentOf, partOf } from './labs.ts'
import type { Scenario } from './scenario.ts'
import { variantOf } from './variantWorld.ts'

// A lab loads some of its code only when it is needed. Each such piece is a "part", and this declares the one for the help.
declare module './labs.ts' {
  interface LabParts {
    /** The texts of all timers of a variant. Undefined in a lab without time. */
    readonly timerHelp: ((scenario: Scenario, variant: number) => TimerHelps) | undefined
  }
}

/**
 * Returns the help of a timer in a variant, or undefined if the lab has no such timer. The texts load on demand, so the
 * caller must have loaded the lab's part `timerHelp`.
 */
export function writeHelpOfTimer(scenario: Scenario, variant: number, timer: Timer): TimerHelp | undefined {
  const writeTimerHelps = partOf(scenario.lab, 'timerHelp')
  const help = writeTimerHelps?.(scenario, variant)[timer.id]
  if (!help) return undefined
  return { ...help, default: help.default ?? describeDefault(scenario, variant, timer) }
}

/**
 * Returns a text such as `30 s`, `45 s since 3.0`, or `10 s, doubling up to 30 s`. Returns undefined if the release has
 * no setting for the timer.
 */
function describeDefault(scenario: Scenario, variantIndex: number, timer: Timer): string | undefined {
  const variant = variantOf(scenario, variantIndex)
  const component = componentOf(scenario.world.workload)
  // `input` is the key of the setting that controls the timer, such as session.timeout.ms.
  const key = timer.input
  if (!key) return undefined
  const defaultMs = Number(settingOf(variant, key, component)?.default)
  if (Number.isNaN(defaultMs)) return undefined
  if (defaultMs === 0 && key.endsWith('connections.max.idle.ms')) return 'no limit'

  let text = formatPreciseDuration(defaultMs)
  // A variant with `clients` can run librdkafka, whose defaults do not depend on Kafka's release.
  const changedIn = variant.clients ? undefined : findReleaseThatChangedDefault(variant.kafka, key, component)
  if (changedIn) text += ` since ${changedIn}`

  // A timer that grows with each attempt has a second setting for its maximum, such as reconnect.backoff.max.ms.
  if (!timer.maximum) return text
  const maximumMs = Number(settingOf(variant, timer.maximum.key, component)?.default)
  if (maximumMs > defaultMs) text += `, doubling up to ${formatPreciseDuration(maximumMs)}`
  return text
}

/**
 * Returns the label of the release that gave a setting the default that it has in the release `kafka`. Returns undefined
 * if the setting never had another default.
 */
function findReleaseThatChangedDefault(kafka: string, key: string, component: Component): string | undefined {
  // `kafka` can be a minor release or a draft. Its `settingsRelease` is the exact version whose defaults it has.
  const exactVersion = releaseById(kafka)?.settingsRelease ?? kafka
  const releasesSoFar = clientReleases.filter((release) => !release.draft && !isAfterVersion(release, exactVersion))
  const currentDefault = settingOf(kafka, key, component)?.default
  const lastWithOtherDefault = releasesSoFar.findLastIndex((release) => {
    const earlierDefault = settingOf(release.id, key, component)?.default
    return earlierDefault !== undefined && earlierDefault !== currentDefault
  })
  if (lastWithOtherDefault < 0) return undefined
  return releasesSoFar.at(lastWithOtherDefault + 1)?.label
}
