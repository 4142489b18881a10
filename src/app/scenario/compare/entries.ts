// Applies what the user types or pastes into the one field of Compare. That can be:
//
//   acks=1                     a line of a configuration, or many of them in any format
//   delivery timeout 30 s      the name of a setting and its value
//   linger                     a name or a part of one, which gets a row
//   Kafka 4.4                  a release
//   librdkafka                 a client

import { matchWord } from '../../../base/core/text/spelling.ts'
import type { Client } from '../../../base/kafka/clients.ts'
import { setClient } from '../../../base/scenario/edit/clients.ts'
import { setKafkaRelease } from '../../../base/scenario/edit/edit.ts'
import { withoutReplacedSettings } from '../../../base/scenario/edit/replacedSettings.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { parseKafkaVersion } from '../../../base/scenario/parse/versions.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { readFieldText, unitOfInput } from '../../controls/fieldUnits.ts'
import { keepRows } from '../../state/comparePanel.ts'
import { endGesture } from '../../state/edits.ts'
import { applyNamedInput, parseInVariants } from '../../state/typing.ts'
import { drawerInputsOf } from '../drawer/groups.ts'
import { withPastedSettings } from '../drawer/pastedSettings.ts'
import { drawTimersOf } from '../drawer/pictured.ts'
import { findInputs, hasExactName } from '../drawer/search.ts'
import { isConfiguration } from '../drawer/typedLines.ts'
import { addRow, commit, type Prepared } from './comparison.ts'

export type EntryOutcome = {
  /** Whether the text has done its work, so that the field can be cleared. */
  readonly isTaken: boolean
  /** Sentences about what was not applied. */
  readonly remarks: readonly string[]
  /** An input that the user has named, and in which variants cannot differ. */
  readonly sharedInput?: Input
}

const TAKEN: EntryOutcome = { isTaken: true, remarks: [] }

/** Matches `4.4`, `Kafka 3.9.1`, `kafka=4.4` and `KIP-601 draft`, and captures the release. */
const RELEASE = /^(?:(?:apache )?kafka|release|version)?\s*[=:]?\s*(v?\d+(?:\.\d+)+|kip-\d+ draft)$/i
/** Matches `acks=1`, `linger: 5` and `delivery timeout 30 s`, and captures the name and the value. */
const NAME_AND_VALUE = /^([a-z][^=:\n]*?)(?:\s*[=:]\s*|\s+(?=\d))(\S.*)$/i

/** Matches `5 controllers`, and captures the name. */
const COUNT_AND_NAME = /^\d+\s+([a-z].*)$/i

/** The words that people use for a client. Confluent's libraries for these languages wrap librdkafka. */
const CLIENT_WORDS: readonly (readonly [client: Client, words: readonly string[]])[] = [
  ['java', ['java', 'java client']],
  [
    'librdkafka',
    ['librdkafka', 'confluent-kafka', 'confluent-kafka-python', 'confluent-kafka-go', 'confluent-kafka-dotnet'],
  ],
]

const readName = (text: string): string => (NAME_AND_VALUE.exec(text) ?? COUNT_AND_NAME.exec(text))?.[1] ?? text

/** Returns the inputs whose names have the words of a text, the likeliest first. A value after the name is ignored. */
export function suggestInputs(text: string, scenario: Scenario): Input[] {
  const inputs = findInputs(readName(text.trim()), drawerInputsOf(scenario), scenario, mainInputsOf(scenario))
  return inputs.filter((input) => !input.id.startsWith('fault.'))
}

/** Applies a text to the prepared variant. If nothing of it applies, no variant is added either. */
export function applyEntry(typed: string, prepared: Prepared): EntryOutcome {
  const text = typed.trim()
  const releaseText = RELEASE.exec(text)?.[1]
  if (releaseText) return applyRelease(releaseText, prepared)
  const [client] = CLIENT_WORDS.find(([, words]) => matchWord(text, words)) ?? []
  if (client) return applyClient(client, prepared)

  const name = readName(text)
  const valueText = NAME_AND_VALUE.exec(text)?.[2]
  const suggested = suggestInputs(text, prepared.scenario)
  const isNamed =
    suggested.length === 1 || (suggested.length > 0 && hasExactName(name, suggested[0], prepared.scenario))
  const input = isNamed ? suggested[0] : undefined
  if (isConfiguration(text)) {
    const outcome = applyLines(text, prepared)
    // A single value that Kafka rejects still gets its row, where the error offers a remedy.
    const isOneKnownValue = input && valueText && hasExactName(name, input, prepared.scenario)
    if (outcome.isTaken || !isOneKnownValue) return outcome
  }
  if (input) return chooseInput(input, text, prepared)
  const remark =
    suggested.length > 0
      ? 'Several settings have that in their names. Choose one of them.'
      : `No setting of this scenario has the name “${name}”. Try a part of a name, such as “timeout”.`
  return { isTaken: false, remarks: [remark] }
}

/** Gives an input a row. If the text has a value after the name, the prepared variant gets that value. */
export function chooseInput(input: Input, text: string, prepared: Prepared): EntryOutcome {
  const { scenario, variant } = prepared
  if (input.isShared) return { isTaken: false, remarks: [], sharedInput: input }
  if (input.get(scenario, variant) === undefined)
    return { isTaken: false, remarks: [`The release or the client of this variant does not have ${input.id}.`] }

  const typedValue = NAME_AND_VALUE.exec(text.trim())?.[2]
  if (typedValue === undefined) {
    addRow(prepared, input)
    return TAKEN
  }
  const valueText = readFieldText(typedValue, unitOfInput(input))
  const parsed = parseInVariants(input, scenario, [variant], valueText)
  if ('value' in parsed) {
    commit(prepared, withoutReplacedSettings(scenario, input.set(scenario, [variant], parsed.value)))
    showValues([input.id])
  } else {
    addRow(prepared, input)
    applyNamedInput(input, [variant], valueText)
    endGesture()
  }
  return TAKEN
}

function applyLines(text: string, prepared: Prepared): EntryOutcome {
  const { scenario, applied, unused } = withPastedSettings(prepared.scenario, text, [prepared.variant])
  if (applied.length === 0) return { isTaken: false, remarks: unused }
  commit(prepared, scenario)
  // Of a whole file, most values are no change. A single one gets its row anyway, so that the user sees that.
  showValues(applied.filter(({ isChanged }) => isChanged || applied.length === 1).map(({ id }) => id))
  return { isTaken: true, remarks: unused }
}

function showValues(ids: readonly string[]): void {
  keepRows(ids)
  drawTimersOf(ids)
}

function applyRelease(text: string, prepared: Prepared): EntryOutcome {
  const { scenario, variant } = prepared
  const parsed = parseKafkaVersion(text, '', labOf(scenario))
  if ('problem' in parsed) return { isTaken: false, remarks: [`${parsed.problem.what} ${parsed.problem.hint}`] }
  if (parsed.value === scenario.variants[variant].kafka)
    return { isTaken: false, remarks: ['The variant has that release already.'] }
  commit(prepared, setKafkaRelease(scenario, variant, parsed.value))
  return TAKEN
}

function applyClient(client: Client, prepared: Prepared): EntryOutcome {
  const { scenario, variant } = prepared
  const roles = clientRolesOf(scenario)
  if (roles.length === 0) return { isTaken: false, remarks: ['This scenario has no client that you can choose.'] }
  const changed = roles.reduce((edited, role) => setClient(edited, variant, role, client), scenario)
  if (changed === scenario) return { isTaken: false, remarks: ['The variant has that client already.'] }
  commit(prepared, changed)
  return TAKEN
}
