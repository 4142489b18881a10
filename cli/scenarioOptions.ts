// The options that change a scenario before a command uses it.

import { describeProblem } from '../src/scenario/parse/reader.ts'
import type { Scenario } from '../src/scenario/scenario.ts'
import type { OptionValues } from './arguments.ts'
import { InputError, type Terminal } from './command.ts'
import { withVersions } from './versionOptions.ts'

export const scenarioOptions = {
  kafka: { value: 'VERSION', multiple: true, help: 'replaces the variants. Repeat it to compare versions.' },
  kernel: { value: 'VERSION', help: 'the Linux version of all variants, such as 5.15' },
  seed: { value: 'N', help: 'the random seed of all variants' },
  until: { value: 'TIME', help: 'the end of the run, such as 30000, 30s or 2min' },
  set: {
    value: 'KEY=VALUE',
    multiple: true,
    help: 'a setting for all variants, such as request.timeout.ms=5s. Repeatable.',
  },
} as const

/** Applies the options. Throws an InputError that lists all problems. */
export function applyOptions(original: Scenario, values: OptionValues<typeof scenarioOptions>, _: Terminal): Scenario {
  const changed = withVersions(original, values.kafka ?? [], values.kernel)
  if ('problems' in changed) throw new InputError(changed.problems.map(describeProblem).join('\n'))
  return changed.scenario
}
