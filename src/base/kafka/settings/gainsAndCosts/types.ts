// What a change of a setting gains and costs. A comparison shows these sentences where its runs show nothing, so that
// "no difference" does not read as approval: a longer linger.ms has no gain in any run, because no broker is ever busy.
//
// A gain and a cost are each one short sentence, which is printed alone. These texts are apart from the help (texts.ts)
// because the first screen of a curve needs them, and not the help.

/** The result of a move in one direction, or to one choice. */
export type GainAndCost = {
  readonly gain: string
  readonly cost: string
  /** The side that no run can show, such as throughput, memory or the load on a broker. */
  readonly unsimulated?: 'gain' | 'cost' | 'both'
  /** What else somebody who makes this change must know, such as how to roll it out. */
  readonly condition?: string
}

export type GainsAndCosts = {
  /** By `higher` and `lower` for a number, and by the value for a choice. */
  readonly moves: { readonly [move: string]: GainAndCost | undefined }
  /** What the input does. Only a size has it here, because the help of other inputs is elsewhere. */
  readonly help?: string
  /** Where the setting applies, if its owner alone does not say that. */
  readonly scope?: string
  /** The change also affects other applications, so advice states its scope. */
  readonly reachesOthers?: true
  /** Values up to this one stand for "no limit", so they count as the highest. */
  readonly unlimitedUpTo?: 0 | -1
  /** The labs that have the setting, but simulate neither its gain nor its cost. */
  readonly unsimulatedIn?: readonly string[]
  /** What differs in librdkafka. */
  readonly inLibrdkafka?: Partial<Pick<GainsAndCosts, 'moves' | 'unlimitedUpTo'>>
}

/** By the id of a setting or of another input. */
export type GainsAndCostsById = { readonly [id: string]: GainsAndCosts | undefined }
