// What the layer of the timer grips needs from the page. A group of lanes is a variant.

import type { Gesture } from '../editGesture.ts'
/** A setting that can be dragged. Values are in ms, except for the kernel's counts of retries. */
export type TimerSetting = {
  /** The accessible name: `request.timeout.ms timer, Kafka 4.4`. */
  readonly name: string
  /** Its name in Kafka or Linux, or else the id of its input. */
  readonly key: string
  readonly value: number
  /** The value in the run that is drawn. It lags behind `value` until the next run arrives. */
  readonly drawnValue: number
  readonly range: readonly [from: number, to: number]
  /** For a count: the length of the timer in ms with each value, by that value. */
  readonly lengths?: readonly number[] | undefined
  /** A sentence about the settings because of which Kafka has raised this one to `value`. */
  readonly raised?: string | undefined
  /** The grip also changes the setting in other variants. */
  readonly isShared?: boolean
  /** A sentence about the setting that keeps the timer shorter, and the edit that raises it. */
  readonly cap?: { readonly says: string; raise(): void } | undefined
}

export type GripActions = {
  /** Undefined if the variant has no such setting. */
  readonly settingOf: (group: number, key: string) => TimerSetting | undefined
  /** Sets a round value near `wanted`. If Kafka rejects it, stops at the last one that it accepts and returns why. */
  readonly set: (group: number, key: string, wanted: number, gesture: Gesture) => string | undefined
  /** Undefined for a key that does not move a slider. */
  readonly valueAfterKey: (key: string, setting: TimerSetting) => number | undefined
  readonly format: (setting: TimerSetting) => string
  readonly endGesture: () => void
  readonly cancelGesture: (gesture: Gesture) => void
}

/** The length of a timer in ms with a value of its setting, without jitter and backoff. */
export const lengthWith = ({ lengths }: TimerSetting, value: number): number => lengths?.[value] ?? value

/** The value that comes closest to such a length. */
export function valueFor({ lengths, range: [least] }: TimerSetting, length: number): number {
  const distances = lengths?.slice(least).map((each) => Math.abs(each - length))
  return distances ? least + distances.indexOf(Math.min(...distances)) : length
}

/** The roundest whole number from about `low` to `high`: 40,000 before 45,000. It has at most 2 significant digits. */
export function roundestBetween(low: number, high: number): number {
  const middle = (low + high) / 2
  const size = 10 ** Math.floor(Math.log10(Math.max(middle, 1)))
  const [roundest, round, near] = [size, size / 2, size / 10].map((step) =>
    Math.round(Math.round(middle / step) * step),
  )
  return [roundest, round].find((value) => value >= low && value <= high) ?? near
}
