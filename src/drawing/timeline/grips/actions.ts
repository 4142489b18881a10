// What the layer of the timer grips needs from the page. A group of lanes is a variant.

/** A setting that can be dragged. Values are in ms. */
export type TimerSetting = {
  /** The accessible name: `request.timeout.ms timer, Kafka 4.4`. */
  readonly name: string
  readonly value: number
  /** The value in the run that is drawn. It lags behind `value` until the next run arrives. */
  readonly drawnValue: number
  readonly range: readonly [from: number, to: number]
}

export type GripActions = {
  /** Undefined if the variant has no such setting. */
  readonly settingOf: (group: number, key: string) => TimerSetting | undefined
  /** Sets a round value near `wanted`. If Kafka rejects it, stops at the last one that it accepts and returns why. */
  readonly set: (group: number, key: string, wanted: number, gesture: string) => string | undefined
  /** Undefined for a key that does not move a slider. */
  readonly valueAfterKey: (key: string, setting: TimerSetting) => number | undefined
  readonly format: (value: number) => string
  readonly endGesture: () => void
  readonly cancelGesture: (gesture: string) => void
}
