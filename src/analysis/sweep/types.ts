// The JSON reports of sweeps (docs/reference-ranges.md). It imports nothing, because the library exports these types.

/** A number in the input's unit, or a word. */
export type SweepValue = number | string

/** Both ends are part of it. For an input that is not a number, each safe value is a range of its own. */
export type SafeRange = { readonly from: SweepValue; readonly to: SweepValue }

/** `fails` comes first: a failure is real, also if something else was not tested. */
export type Status = 'holds' | 'fails' | 'not tested'

export type RequirementReport = {
  readonly requirement: string
  readonly status: Status
  readonly runs: number
  readonly failed: number
  /** The values of the measure, if any run has one. */
  readonly min?: number
  readonly median?: number
  readonly max?: number
  /** The fragment of the link to the worst run, with its `#`. */
  readonly worst: string
}

export type PointReport = {
  /** By the id of the input. */
  readonly values: { readonly [id: string]: SweepValue }
  readonly verdict: 'holds' | 'sometimes' | 'fails' | 'rejected' | 'not tested'
  readonly rejection?: string
  /** Why a requirement was not tested, and what to change. */
  readonly untested?: readonly string[]
  readonly requirements: readonly RequirementReport[]
}

export type SweepReport = {
  readonly version: string
  /** The fragment of the link to this sweep, with its `#`. */
  readonly link: string
  readonly headline: string
  readonly vary: readonly string[]
  readonly requirements: readonly string[]
  /** The ranges of the first input in which all requirements hold, in all variants that have the input. */
  readonly safe: readonly SafeRange[]
  /** For a setting: a round value in `safe` that has a margin. */
  readonly suggested?: number
  readonly runs: number
  readonly tested: string
  readonly variants: readonly {
    readonly name: string
    readonly safe: readonly SafeRange[]
    /** With `bothSides`: a round value in a safe range of this variant. */
    readonly suggested?: number
    /** The values next to a safe range that fail in at most a tenth of their runs. */
    readonly rare: readonly (SafeRange & { readonly runs: number; readonly failed: number })[]
    /** False if the search reached its limit before the ends of the ranges were known exactly. */
    readonly exact: boolean
    /** With `bothSides`: another timeout that was raised for the test, because no value is safe without that. In ms, by its key. */
    readonly alsoSet?: { readonly [key: string]: number }
    /** The variant with its own values. */
    readonly current: PointReport
    /** The distance from its own value to the nearest end of its safe range at which a requirement starts to fail. */
    readonly margin?: number
    /** If there is no safe range: the smallest sets of requirements that no value meets together. */
    readonly conflicts: readonly (readonly string[])[]
    readonly remarks: readonly string[]
    /** Along the first input. */
    readonly points: readonly PointReport[]
    /** The cells for 2 inputs. */
    readonly map?: readonly PointReport[]
  }[]
}

export type VerifyReport = {
  readonly version: string
  /** Whether `status` is `holds`. */
  readonly holds: boolean
  readonly status: Status
  readonly tested: string
  readonly variants: readonly (PointReport & {
    readonly name: string
    readonly status: Status
    readonly remarks: readonly string[]
  })[]
}
