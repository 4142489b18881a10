// How much work the cases behind a verdict may take: those of a review's failure, of a value in a sweep, and of
// `verify`.
//
// A check limits its cases by a count of events. So a large system gets about 30 cases for each failure, and a small
// one gets over 400. Users always get the full budget, so that the same question has the same answer everywhere. A test
// of a format or a screen passes a smaller one, which runs the same stages with fewer cases.

export type CaseBudget = {
  /** Each limit on the events of a check is multiplied by this. */
  readonly shareOfEvents: number
  /** Advice gets no table, and so no gain and no cost. */
  readonly skipsTables?: true
}

export const FULL_BUDGET: CaseBudget = { shareOfEvents: 1 }
