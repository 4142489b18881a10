// Applies what the user types or pastes into the one field of Compare. That can be:
//
//   acks=1                     a line of a configuration, or many of them in any format
//   delivery timeout 30 s      the name of a setting and its value
//   linger                     a name or a part of one, which gets a row
//   Kafka 4.4                  a release
//   librdkafka                 a client
//   5 controllers              everyday words, which words/terms.ts lists

import { formatMillis } from '../../../base/core/text/duration.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import { setClient } from '../../../base/scenario/edit/clients.ts'
import { setKafkaRelease } from '../../../base/scenario/edit/edit.ts'
import { withoutReplacedSettings } from '../../../base/scenario/edit/replacedSettings.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { parseKafkaVersion } from '../../../base/scenario/parse/versions.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { readFieldText, unitOfInput } from '../../controls/fieldUnits.ts'
import { keepRows } from '../../state/comparePanel.ts'
import { endGesture } from '../../state/edits.ts'
import { appState } from '../../state/state.ts'
import { applyNamedInput, parseInVariants } from '../../state/typing.ts'
import { findMissing, isAnyMissing } from '../../words/missing.ts'
import { readPhrase } from '../../words/phrase.ts'
import { REGIONS } from '../../words/sizes.ts'
import type { ClientTerm } from '../../words/term.ts'
import { withPastedSettings } from '../drawer/pastedSettings.ts'
import { drawTimersOf } from '../drawer/pictured.ts'
import { isConfiguration } from '../drawer/typedLines.ts'
import { addRow, commit, type Prepared } from './comparison.ts'
import { type EntryMeanings, type InputMeaning, type Meaning, readEntry } from './readEntry.ts'

export type EntryOutcome = {
  /** Whether the text has done its work, so that the field can be cleared. */
  readonly isTaken: boolean
  /** Sentences about what was not applied. */
  readonly remarks: readonly string[]
  /** An input that the user has named, and in which variants cannot differ. */
  readonly sharedInput?: Input
}

const TAKEN: EntryOutcome = { isTaken: true, remarks: [] }

const AUTO_COMMIT = 'enable.auto.commit'

const CLIENT_NAMES = { java: 'the Java client', librdkafka: 'librdkafka' }

/** Applies a text to the prepared variant. If nothing of it applies, no variant is added either. */
export function applyEntry(typed: string, prepared: Prepared): EntryOutcome {
  const text = typed.trim()
  const entry = readEntry(text, prepared.scenario)
  if (isConfiguration(text) && !entry.isKnown) {
    const outcome = applyLines(text, prepared)
    // A single value that Kafka rejects still gets its row, where the error offers a remedy.
    if (outcome.isTaken || !entry.certain) return outcome
  }
  if (entry.certain) return withDistanceRemark(applyMeaning(entry.certain, prepared), text, prepared)
  return { isTaken: false, remarks: explainUncertainty(text, entry, prepared) }
}

/** `3 regions` sets only the number of zones. We do not guess how far apart they are, and say so. */
function withDistanceRemark(outcome: EntryOutcome, text: string, { variant }: Prepared): EntryOutcome {
  if (!outcome.isTaken || !REGIONS.test(text)) return outcome
  const { workload, latency } = worldOf(appState().draft.scenario, variant)
  const hasNearZones = 'zones' in workload && Number(workload.zones) > 1 && !('zoneLatency' in workload)
  if (!hasNearZones) return outcome
  const remark = `The zones are only ${formatMillis(latency)} apart. For regions, also set the latency between zones.`
  return { ...outcome, remarks: [...outcome.remarks, remark] }
}

function explainUncertainty(text: string, { candidates, isKnown }: EntryMeanings, { scenario }: Prepared): string[] {
  const { name, valueText } = readPhrase(text)
  const hasClientVersion = valueText !== undefined && candidates[0]?.kind === 'client'
  if (hasClientVersion) return ['This field takes only the name of a client. Choose the client below.']
  if (candidates.length === 1 && !isKnown)
    return ['No setting has exactly that name. Choose the one below if you mean it.']
  if (candidates.length > 0 && isKnown) return [`“${text}” can mean several things. Choose below what you mean.`]
  if (candidates.length > 0) return ['Several settings have that in their names. Choose one of them.']
  // The field says already what the scenario lacks.
  if (isAnyMissing(findMissing(text, scenario))) return []
  return [`No setting of this scenario has the name “${name}”. Try a part of a name, such as “timeout”.`]
}

export function applyMeaning(meaning: Meaning, prepared: Prepared): EntryOutcome {
  if (meaning.kind === 'release') return applyRelease(meaning.version, prepared)
  if (meaning.kind === 'client') return applyClient(meaning, prepared)
  return chooseInput(meaning, prepared)
}

/** Gives an input a row. If the text had a value, the prepared variant gets that value. */
function chooseInput({ input, valueText: typedValue, isValueImplied }: InputMeaning, prepared: Prepared): EntryOutcome {
  const { scenario, variant } = prepared
  if (input.isShared) return { isTaken: false, remarks: [], sharedInput: input }
  if (input.get(scenario, variant) === undefined)
    return { isTaken: false, remarks: [`The release or the client of this variant does not have ${input.id}.`] }

  if (typedValue === undefined) {
    addRow(prepared, input)
    return TAKEN
  }
  const valueText = readFieldText(typedValue, unitOfInput(input))
  const parsed = parseInVariants(input, scenario, [variant], valueText)
  if ('problem' in parsed && isValueImplied)
    return { isTaken: false, remarks: [`This variant cannot have ${valueText}. ${input.help ?? parsed.problem.hint}`] }
  if ('value' in parsed) {
    commit(prepared, withoutReplacedSettings(scenario, input.set(scenario, [variant], parsed.value)), [input.id])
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
  commit(
    prepared,
    scenario,
    applied.map(({ id }) => id),
  )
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

function applyClient(term: ClientTerm, prepared: Prepared): EntryOutcome {
  const { scenario, variant } = prepared
  const { name, client } = term
  const isClientItself = name.toLowerCase() === client
  let changed = clientRolesOf(scenario).reduce((edited, role) => setClient(edited, variant, role, client), scenario)
  const autoCommit = term.commitsItself && inputOf(changed, AUTO_COMMIT)
  const turnsOff = autoCommit && String(autoCommit.get(changed, variant)) === 'true'
  if (turnsOff) changed = autoCommit.set(changed, [variant], 'false')
  const ownDefault = turnsOff ? `, with ${AUTO_COMMIT}=false` : ''
  const remarks = isClientItself ? [] : [`${name} uses ${CLIENT_NAMES[client]}${ownDefault}.`]
  if (changed === scenario) return { isTaken: false, remarks: [...remarks, 'The variant has that client already.'] }
  const wasAccepted = configRejectionsOf(scenario).length === 0
  const [rejection] = configRejectionsOf(changed)
  if (wasAccepted && rejection) return { isTaken: false, remarks: [...remarks, `${rejection.what} ${rejection.hint}`] }
  commit(prepared, changed)
  return { isTaken: true, remarks }
}
