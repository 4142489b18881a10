// Gives a script the scenario that it has stored.
//
// The parser migrates a scenario that names librdkafka only in `targets` (parse/clients.ts). A script can depend on the
// earlier keys, such as `targets.ackTimeout`. So `parse`, `fromLink` and `toLink` keep them, and each function that runs
// the scenario migrates it then.

import { withoutMigration } from '../../base/scenario/parse/clients.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/**
 * `readAgain` reads the data that gave `migrated`. Returns `migrated` if the earlier keys cannot express it, as with a
 * message timeout below the socket timeout.
 */
export function storedFormOf(migrated: Scenario, readAgain: () => { readonly scenario: Scenario } | object): Scenario {
  if (!migrated.targets?.producer && !migrated.targets?.consumers) return migrated
  const stored = withoutMigration(readAgain)
  if (!('scenario' in stored)) return migrated
  const again = parse(stored.scenario)
  return 'scenario' in again && JSON.stringify(again.scenario) === JSON.stringify(migrated) ? stored.scenario : migrated
}
