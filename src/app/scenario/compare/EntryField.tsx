import { type ClipboardEvent, type FormEvent, useEffect, useRef, useState } from 'react'
import { asHeading, variantName } from '../../../analysis/results/headline/variantNames.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { LIBRDKAFKA_NAME } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { focusField } from '../../controls/focus.ts'
import { DottedName } from '../../controls/RichTextView.tsx'
import { openSweepOf } from '../../controls/SweepButton.tsx'
import { useComparePanel } from '../../state/comparePanel.ts'
import { MissingNotes } from '../../words/MissingNotes.tsx'
import { findMissing } from '../../words/missing.ts'
import { drawerInputsOf, isSettingInput } from '../drawer/groups.ts'
import { inputsWithKeys } from '../drawer/pictured.ts'
import { subtitleOf } from '../inputs/InputSlider.tsx'
import { type EntryTarget, prepare, usualTargetOf } from './comparison.ts'
import { applyEntry, applyMeaning, type EntryOutcome } from './entries.ts'
import { type Meaning, readEntry } from './readEntry.ts'

type Props = {
  readonly scenario: Scenario
  readonly pair: VariantPair | undefined
  readonly hasRows: boolean
}

const MAX_EXAMPLES = 2

/** The one field of Compare, with what its text can mean. */
export function EntryField({ scenario, pair, hasRows }: Props) {
  const [text, setText] = useState('')
  const [outcome, setOutcome] = useState<EntryOutcome>()
  const [chosenTarget, setChosenTarget] = useState<EntryTarget>()
  const field = useRef<HTMLInputElement>(null)
  // The examples and the choice of a variant appear once the user turns to the field. They stay when it loses the focus,
  // because the table would otherwise move between the press of a button and its release.
  const [isInUse, setInUse] = useState(false)
  const isAsked = useComparePanel((state) => state.isEntryAsked)
  useEffect(() => {
    if (!isAsked) return
    field.current?.focus()
    useComparePanel.setState({ isEntryAsked: false })
  }, [isAsked])
  const hasProposal = pair !== undefined && isProposal(scenario.variants[pair[1]])
  const offersTargets = pair !== undefined && !hasProposal
  const isStillDrawn = offersTargets && chosenTarget && pair.includes(chosenTarget.variant)
  const target = isStillDrawn ? chosenTarget : usualTargetOf(scenario, pair)

  const finish = (result: EntryOutcome): void => {
    setOutcome(result)
    if (!result.isTaken) return
    setText('')
    setInUse(false)
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (text.trim() !== '') finish(applyEntry(text, prepare(target)))
  }
  // A text field would join several lines into one.
  const takeLines = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text/plain')
    if (!pasted.trim().includes('\n')) return
    event.preventDefault()
    finish(applyEntry(pasted, prepare(target)))
  }
  const choose = (meaning: Meaning): void => {
    field.current?.focus()
    finish(applyMeaning(meaning, prepare(target)))
  }
  const question = writeQuestion(scenario, target, hasRows)
  const suggestions = readEntry(text, scenario).candidates
  return (
    <form className="compare-entry" onSubmit={submit}>
      <div>
        <input
          aria-label={question}
          ref={field}
          type="text"
          placeholder={question}
          onFocus={() => setInUse(true)}
          autoComplete="off"
          autoCapitalize="none"
          enterKeyHint="go"
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setOutcome(undefined)
            setInUse(true)
            // An East Asian keyboard types full-width signs and digits, such as ＝.
            setText(event.target.value.normalize('NFKC'))
          }}
          onPaste={takeLines}
        />
        {text.trim() !== '' && <button type="submit">Add</button>}
      </div>
      <div role="status">
        {outcome && <Remarks outcome={outcome} scenario={scenario} />}
        <MissingNotes missing={findMissing(text, scenario)} />
      </div>
      {suggestions.length > 0 && (
        <ul className="compare-suggestions" aria-label="Matching settings">
          {suggestions.map((meaning) => {
            const [label, detail] = describeMeaning(meaning, scenario, target.variant)
            return (
              <li key={`${label} ${detail}`}>
                <button type="button" onClick={() => choose(meaning)}>
                  {label}{' '}
                  <small>
                    <DottedName text={detail} />
                  </small>
                </button>
              </li>
            )
          })}
        </ul>
      )}
      {isInUse && suggestions.length === 0 && (
        <p className="quiet">For example: {listExamples(scenario, target.variant).join(', ')}</p>
      )}
      {isInUse && offersTargets && <TargetChoice {...{ scenario, pair, target }} onChoose={setChosenTarget} />}
    </form>
  )
}

function describeMeaning(meaning: Meaning, scenario: Scenario, variant: number): [label: string, detail: string] {
  if (meaning.kind === 'release') return [releaseName(meaning.version), '']
  if (meaning.kind === 'client')
    return [
      meaning.name,
      meaning.client === 'java' ? 'Simulated as the Java client' : `Simulated as ${LIBRDKAFKA_NAME}`,
    ]
  const { input, valueText } = meaning
  return [valueText ? `${input.label}: ${valueText}` : input.label, subtitleOf(input, scenario, [variant])]
}

function writeQuestion(scenario: Scenario, { variant, isCopy }: EntryTarget, hasRows: boolean): string {
  if (isCopy) return 'What is different in the proposal?'
  const name = variantName(scenario, variant)
  const subject = isProposal(scenario.variants[variant]) ? 'the proposal' : `“${name}”`
  return hasRows ? `What else is different in ${subject}?` : `What is different in ${subject}?`
}

/** Returns texts that this scenario accepts: the keys of its main settings, another release and another client. */
function listExamples(scenario: Scenario, variant: number): string[] {
  const { mainInputs, releases } = labOf(scenario)
  const settings = inputsWithKeys(mainInputs, drawerInputsOf(scenario), scenario).filter(isSettingInput)
  const keys = settings.slice(0, MAX_EXAMPLES).map((input) => subtitleOf(input, scenario, [variant]))
  const otherRelease = releases.findLast(({ id, draft }) => !draft && id !== scenario.variants[variant].kafka)
  const otherClient = scenario.variants[variant].clients ? 'Java' : 'librdkafka'
  const client = clientRolesOf(scenario).length > 0 ? otherClient : undefined
  return [...keys, otherRelease?.name, client].filter((example) => example !== undefined)
}

function Remarks({ outcome, scenario }: { readonly outcome: EntryOutcome; readonly scenario: Scenario }) {
  const { remarks, sharedInput } = outcome
  const change = (input: Input): void => focusField(input.path(scenario, 0))
  return (
    <>
      {remarks.map((remark) => (
        <p key={remark} className="field-note">
          {remark}
        </p>
      ))}
      {sharedInput && (
        <p className="field-note">
          Variants can differ in their settings, release, client, latency and sizes, such as the number of brokers. They
          share the value of “{lowerFirst(sharedInput.label)}”.{' '}
          <button type="button" className="link" onClick={() => openSweepOf(sharedInput.id)}>
            Show the result for each value
          </button>{' '}
          or{' '}
          <button type="button" className="link" onClick={() => change(sharedInput)}>
            change it for all variants
          </button>
          .
        </p>
      )}
    </>
  )
}

type TargetProps = {
  readonly scenario: Scenario
  readonly pair: VariantPair
  readonly target: EntryTarget
  onChoose(target: EntryTarget): void
}

/** Where neither drawn variant is a proposal, an entry can go to either of them, or to a copy. */
function TargetChoice({ scenario, pair, target, onChoose }: TargetProps) {
  const hasRoom = scenario.variants.length < limits.variants
  const copies = hasRoom ? pair.map((variant) => ({ variant, isCopy: true })) : []
  const targets: EntryTarget[] = [...copies, ...pair.map((variant) => ({ variant, isCopy: false }))]
  const selected = targets.findIndex(({ variant, isCopy }) => variant === target.variant && isCopy === target.isCopy)
  return (
    <label className="compare-target">
      It goes to
      <select value={selected} onChange={(event) => onChoose(targets[event.target.selectedIndex])}>
        {targets.map(({ variant, isCopy }, index) => {
          const name = asHeading(variantName(scenario, variant))
          return (
            <option key={index} value={index}>
              {isCopy ? `a copy of “${name}”` : `“${name}” itself`}
            </option>
          )
        })}
      </select>
    </label>
  )
}
