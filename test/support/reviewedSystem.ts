import { fromValue } from '../../src/base/scenario/file.ts'
import { readSmallReview } from './smallBudget.ts'
import { smallSystem } from './smallSystem.ts'
import './smallReview.ts'

/** The question about a system with 1 record per second, these failures and these settings. It has the small budget. */
export function smallQuestion(failures, config, { workload = {}, client = 'java', ...rest } = {}) {
  const file = smallSystem(failures, {
    world: { faults: [], workload: { rate: 1, partitions: 1, ...workload } },
    variants: [{ kafka: '3.9', client, config }],
    ...rest,
  })
  return readSmallReview(fromValue(file).scenario)
}

/** The proposed values of the first variant, by the ids of their inputs. */
export const proposedValuesOf = ({ variants }) =>
  Object.fromEntries(variants[0].changes.proposal.map(({ id, value }) => [id, value]))
