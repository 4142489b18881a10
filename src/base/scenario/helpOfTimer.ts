// The help of a timer: its lab's texts, and its default from the settings' tables.

import { formatPreciseDuration } from '../core/text/duration.ts'
import type { TimerHelp, TimerHelps } from '../core/timerHelp.ts'
import type { Timer } from '../core/timers.ts'
import { clientReleases, isAfterVersion, releaseById } from '../kafka/releases.ts'
import { settingOf } from '../kafka/settings/settings.ts'
import type { Component } from '../kafka/settings/types.ts'
import { componentOf, partOf } from './labs.ts'
import type { Scenario } from './scenario.ts'
import { variantOf } from './variantWorld.ts'

declare module './labs.ts' {
  interface LabParts {
    /** The texts of all timers of a variant. Undefined in a lab without time. */
    readonly timerHelp: ((scenario: Scenario, variant: number) => TimerHelps) | undefined
  }
}

/** The part `timerHelp` of the lab must be loaded. Undefined if the lab has no such timer. */
export function helpOf(scenario: Scenario, variant: number, timer: Timer): TimerHelp | undefined {
  const help = partOf(scenario.lab, 'timerHelp')?.(scenario, variant)[timer.id]
  return help && { ...help, default: help.default ?? defaultOf(scenario, variant, timer) }
}

/** `30 s`, `45 s since 3.0`, or `10 s, doubling up to 30 s`. Undefined if the release has no setting for the timer. */
function defaultOf(scenario: Scenario, variant: number, { input, maximum }: Timer): string | undefined {
  const of = variantOf(scenario, variant)
  const lengthOf = (key = ''): number => Number(settingOf(of, key, componentOf(scenario.world.workload))?.default)
  const [first, last] = [lengthOf(input), lengthOf(maximum?.key)]
  if (Number.isNaN(first)) return undefined
  if (first === 0 && input?.endsWith('connections.max.idle.ms')) return 'no limit'
  const since =
    input && !of.clients ? releaseOfDefault(of.kafka, input, componentOf(scenario.world.workload)) : undefined
  const doubling = last > first ? `, doubling up to ${formatPreciseDuration(last)}` : ''
  return formatPreciseDuration(first) + (since ? ` since ${since}` : '') + doubling
}

/** The label of the release that has changed a setting's default to its present value. Undefined if it never had another. */
function releaseOfDefault(kafka: string, key: string, component: Component): string | undefined {
  const exact = releaseById(kafka)?.settingsRelease ?? kafka
  const releases = clientReleases.filter((release) => !release.draft && !isAfterVersion(release, exact))
  const defaultIn = (id: string) => settingOf(id, key, component)?.default
  const before = releases.findLastIndex(({ id }) => (defaultIn(id) ?? defaultIn(kafka)) !== defaultIn(kafka))
  return before < 0 ? undefined : releases.at(before + 1)?.label
}
