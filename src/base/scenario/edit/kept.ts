// Reads an entry of `keep`: a setting, an input or a component that no proposed change may touch.

import { matchWord } from '../../core/text/spelling.ts'
import { settingKeys } from '../../kafka/settings/form.ts'
import { settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { variableInputsOf } from '../inputs/inputs.ts'
import { excerpt, formatChoices, type Reader } from '../parse/reader.ts'
import type { Scenario } from '../scenario.ts'
import { isRealSetting } from '../unsimulated.ts'

const OWNERS = ['producer', 'consumers', 'topic', 'brokers', 'controllers', 'host', 'design']

/** The name as the search spells it. Undefined if no change has it. `reader` gets a problem if Kafka lacks it too. */
export function readKept(scenario: Scenario, written: string, path: string, reader: Reader): string | undefined {
  const ids = [...OWNERS, ...settingKeys, ...variableInputsOf(scenario).map(({ id }) => id)]
  const id = [settingIdOf(written), `${written}s`, written.replace(/s$/, '')]
    .map((each) => matchWord(each, ids))
    .find(Boolean)
  if (!id && !isRealSetting(written))
    reader.add(
      path,
      `'${excerpt(written, 80)}' is not a setting or a component.`,
      `Use the key of a setting, or ${formatChoices(OWNERS)}.`,
    )
  return id
}
