import './labs.ts'
import { fromFile } from '../../src/base/scenario/file.ts'
import { loadAll } from '../../src/base/scenario/labs.ts'
import { asReview } from '../../src/tools/review/failures.ts'
import { smallSystem } from './smallSystem.ts'

await loadAll('review')

/** The review of a small system in which only a broker crashes. */
export const smallReview = asReview(fromFile(JSON.stringify(smallSystem(['broker-crashes']))).scenario)
