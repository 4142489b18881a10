// The parts of the `groups` lab that the page loads on demand.

import type { LabDetails } from '../lab.ts'
import { eventDetails } from './explain/details.ts'
import { sequence } from './explain/sequence.ts'
import { releaseNotes } from './releaseNotes.ts'
import { resultDetails } from './results/details.ts'

export const details: LabDetails = { ...resultDetails, ...eventDetails, releaseNotes, sequence }
