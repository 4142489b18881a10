// The parts of the `requests` lab that the page loads on demand.

import type { LabDetails } from '../../lab.ts'
import { details as client } from '../details.ts'
import { topics } from '../explain/topics.ts'
import { requestAnswer } from './results/presetSummaries.ts'

export const details: LabDetails = {
  ...client,
  answer: requestAnswer,
  topics,
}
