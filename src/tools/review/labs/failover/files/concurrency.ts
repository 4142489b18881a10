// The number of consumers that Spring's listeners start in each instance of an application.
//
// The files do not tell how many instances run. So the concurrency replaces only a number that nobody has stated, and
// that number stays an assumption.

import { formatCount } from '../../../../../base/core/text/grammar.ts'
import { parseInput } from '../../../../../base/scenario/inputs/input.ts'
import { inputOf, setInput } from '../../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { factsIn } from './facts.ts'
import type { ReadFile, Remarks } from './remarks.ts'

const KEY = 'spring.kafka.listener.concurrency'

/** `isAssumed` is true if nobody has stated the number of consumers. */
export function withConcurrency(
  system: Scenario,
  files: readonly ReadFile[],
  isAssumed: boolean,
  remarks: Remarks,
): Scenario {
  const file = files.find((each) => factsIn([each], 'concurrency').length > 0)
  const input = inputOf(system, 'consumers')
  if (!file || !input) return system
  const [first, ...others] = new Set(factsIn(files, 'concurrency').map(({ consumers }) => consumers))
  const count = others.length === 0 ? first : undefined
  const setting = count ? `${KEY}=${count}` : KEY
  const advice = 'The number of consumers is the concurrency multiplied by the number of instances of your application.'
  if (!count || !isAssumed || 'problem' in parseInput(input, system, 0, String(count), KEY)) {
    remarks.note(file.name, `The review does not use ${setting}. ${advice}`)
    return system
  }
  remarks.note(
    file.name,
    `With ${setting}, the review assumes one instance with ${formatCount(count, 'consumer')}. ${advice}`,
  )
  return setInput(system, input, [...system.variants.keys()], count)
}
