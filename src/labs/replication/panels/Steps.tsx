import { type KeyboardEvent, useRef, useState } from 'react'
import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { scheduleInWords, stepsOf } from '../scenario/scheduleText.ts'
import { describeStep } from '../scenario/stepWords.ts'
import { BROKER_NAMES } from '../simulation/brokerSet.ts'
import type { StepChoice } from '../simulation/play.ts'
import { type RunSnapshots, takeStep, undoStep } from './stepEdits.ts'

type Props = { readonly shown: RunSnapshots; readonly step: number; readonly last: number }

/** The short form and the button label of each kind of step. */
const kinds = [
  ['f', 'fetch'],
  ['fl', 'lost response'],
  ['s', 'slow'],
  ['m', 'lagging'],
  ['c', 'crash'],
  ['d', 'mark as failed'],
  ['r', 'restart'],
  ['pl', 'make leader'],
] as const

/** A candidate for the next step, across all variants. */
type StepOption = {
  readonly words: string
  /** The variants in which the step is possible. */
  readonly where: readonly number[]
  /** Why the step is impossible, by variant. Undefined if it is possible there. */
  readonly refusals: readonly (string | undefined)[]
}

/** Buttons for the next step at the cursor. An impossible step shows the reason. */
export function Steps({ shown, step, last }: Props) {
  const [hinted, setHinted] = useState<StepOption>()
  const group = useRef<HTMLDivElement>(null)
  const variants = shown.byVariant.length
  const full = step >= limits.steps
  const offer = (words: string): StepOption => stepOptionOf(shown, step, words)
  const hasLag = shown.questions.some(({ config }) => config['replica.lag.max.messages'] !== undefined)
  const shownKinds = kinds.filter(([word]) => word !== 'm' || hasLag)
  const take = (chosen: StepOption) => {
    if (chosen.where.length === 0 || full) return setHinted(chosen)
    takeStep(chosen.words)
    setHinted(undefined)
  }
  const button = (chosen: StepOption, label: string, name: string) => (
    <StepButton key={chosen.words} {...{ chosen, label, name, variants, full }} onTake={take} onHint={setHinted} />
  )
  return (
    <section className="steps" aria-labelledby="steps">
      <div className="row-of">
        <h3 id="steps">Next step </h3>
        {button(offer('p'), 'produce a record', 'Produce a record')}
        <button type="button" className="step-tools" disabled={step === 0} onClick={undoStep}>
          <Icon name="undo" />
          {undoLabel(step, last)}
        </button>
      </div>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the handler only moves the focus between buttons. */}
      <div className="choices" ref={group} onKeyDown={(event) => moveFocus(event, group.current)}>
        {BROKER_NAMES.map((broker) => (
          // biome-ignore lint/a11y/useSemanticElements: a legend cannot share a line with the buttons.
          <div key={broker} role="group" aria-label={broker} className="row-of">
            <b aria-hidden="true">{broker}</b>
            {shownKinds.map(([word, label]) => button(offer(`${word} ${broker}`), label, `${broker}: ${label}`))}
            <LossyCrashMenu {...{ shown, step, broker }} />
          </div>
        ))}
      </div>
      <output className="step-details">
        {hinted ? describeOption(shown.run.scenario, offer(hinted.words), full) : defaultHint(step, last)}
      </output>
    </section>
  )
}

const undoLabel = (step: number, last: number): string =>
  step === 0 ? 'Remove step' : step === last ? `Remove step ${step}` : `Remove steps ${step} to ${last}`

const defaultHint = (step: number, last: number): string =>
  step < last
    ? `A new step replaces ${step + 1 === last ? `step ${last}` : `steps ${step + 1} to ${last}`}. You can undo this.`
    : 'Hover over or focus a step to see what it does, or why it is not possible.'

function stepOptionOf({ byVariant }: RunSnapshots, step: number, words: string): StepOption {
  const found = byVariant.map((snapshots) => snapshots[step]?.choices.find((choice) => choice.words === words))
  return {
    words,
    where: found.flatMap((choice, variant) => (choice && choice.refusal === undefined ? [variant] : [])),
    refusals: found.map((choice) => (choice === undefined ? 'The step is not possible now.' : choice.refusal)),
  }
}

type ButtonProps = {
  readonly chosen: StepOption
  readonly label: string
  readonly name: string
  readonly variants: number
  readonly full: boolean
  readonly onTake: (offer: StepOption) => void
  readonly onHint: (offer: StepOption | undefined) => void
}

function StepButton({ chosen, label, name, variants, full, onTake, onHint }: ButtonProps) {
  const { where, words } = chosen
  const possible = where.length > 0 && !full
  const why = `why-${words.replace(' ', '-')}`
  const onlyIn = possible && where.length < variants && `(${where.length} of ${variants} variants)`
  return (
    <button
      type="button"
      className="choice"
      aria-disabled={!possible}
      aria-label={onlyIn ? `${name} ${onlyIn}` : name}
      aria-describedby={possible ? undefined : why}
      onClick={() => onTake(chosen)}
      onFocus={() => onHint(chosen)}
      onMouseEnter={() => onHint(chosen)}
      onMouseLeave={() => onHint(undefined)}
    >
      {label}
      {onlyIn && <span className="quiet">{onlyIn}</span>}
      {!possible && (
        <span className="unseen" id={why}>
          {disabledReason(chosen, full)}
        </span>
      )}
    </button>
  )
}

const disabledReason = ({ refusals }: StepOption, full: boolean): string =>
  full ? `A schedule has at most ${limits.steps} steps.` : [...new Set(refusals.flatMap((why) => why ?? []))].join(' ')

function describeOption(scenario: Scenario, option: StepOption, full: boolean): string {
  const { words, where, refusals } = option
  if (where.length === 0 || full) return `You cannot ${scheduleInWords(words)} now. ${disabledReason(option, full)}`
  const skipped = refusals.flatMap((why, variant) =>
    why === undefined ? [] : [`“${variantName(scenario, variant)}” skips this step. ${why}`],
  )
  return [`${describeStep(stepsOf(words)[0])}.`, ...skipped].join(' ')
}

/** A menu of crashes that leave a stale high watermark or lose the end of the log. */
function LossyCrashMenu({ shown, step, broker }: Pick<Props, 'shown' | 'step'> & { readonly broker: string }) {
  const found = new Set(
    shown.byVariant.flatMap((snapshots) =>
      (snapshots[step]?.choices ?? []).filter((choice) => isLossyCrash(choice, broker)).map(({ words }) => words),
    ),
  )
  return (
    <select
      aria-label={`${broker}: crash with loss`}
      value=""
      disabled={found.size === 0 || step >= limits.steps}
      onChange={(event) => takeStep(event.target.value)}
    >
      <option value="">crash with loss</option>
      {[...found].map((words) => (
        <option key={words} value={words}>
          {scheduleInWords(words)}
        </option>
      ))}
    </select>
  )
}

const isLossyCrash = ({ words, refusal }: StepChoice, broker: string): boolean =>
  refusal === undefined && words.startsWith(`c ${broker}[`)

/** The left and right arrow keys move between buttons. Up and down move between brokers. */
function moveFocus(event: KeyboardEvent, group: HTMLElement | null): void {
  const by = { ArrowRight: [0, 1], ArrowLeft: [0, -1], ArrowDown: [1, 0], ArrowUp: [-1, 0] }[event.key]
  const here = document.activeElement
  if (!by || !group || !(here instanceof HTMLButtonElement)) return
  const rows = [...group.children].map((child) => [...child.querySelectorAll('button')])
  const row = rows.findIndex((buttons) => buttons.includes(here))
  const [down = 0, right = 0] = by
  const next = rows[Math.min(Math.max(row + down, 0), rows.length - 1)] ?? []
  const at = (rows[row] ?? []).indexOf(here) + right
  const to = next[Math.min(Math.max(at, 0), next.length - 1)]
  event.preventDefault()
  to?.focus()
}
