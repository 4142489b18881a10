// Collects the runs that the page draws below each result, as one dot each.
//
// Usually they are the samples that the analysis has made anyway. But if the scenario forces a choice, such as the order of
// the brokers, all those samples have it too, and would make an unlucky case look typical. The lane then gets runs of its
// own, in which Kafka chooses at random. Nothing else uses those.

import { type Experiment, together } from '../../../base/runs/trial.ts'
import type { Run } from '../../results/run.ts'
import type { Sample } from '../samples.ts'
import type { TestedTable } from '../testTable.ts'
import type { VariantTest } from '../variantTest.ts'

/** The runs of one variant. There are none if it could not be tested. */
export type OtherRuns = {
  readonly samples: readonly Sample[]
  /** Whether Kafka makes a choice in them that the scenario forces. */
  readonly isReleased: boolean
}

/** Returns the runs of each variant. */
export function otherRunsOf(run: Run, { variants }: TestedTable): Experiment<OtherRuns[]> {
  const forced = run.model.forcedChoiceIn?.(run.scenario)
  function* runsOf(test: VariantTest | undefined): Experiment<OtherRuns> {
    if (!test || !forced) return { samples: test?.samples ?? [], isReleased: false }
    return { samples: yield* test.sampleWithout(forced), isReleased: true }
  }
  return together(variants.map(runsOf))
}
