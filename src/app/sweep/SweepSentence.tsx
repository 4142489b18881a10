// The form above the charts of the Sweep tab. It shows the question as a sentence whose parts can be changed:
//
//   [Writes stop] for each [Request timeout] from [2000 to 32000] ms     Set a limit   Add a second input
//
// The first choice is the measure. Each further pair is an axis, which is an input with the values to try. A scenario stores
// its axes as texts in `vary`, such as `linger.ms=0..100`. In place of a measure, the user can choose "Safe range" for a
// timeout that has two sides: it must end a real failure soon, and it must outlast a passing delay.

import { useMemo, useState } from 'react'
import { measuresBySeverity } from '../../analysis/results/measures.ts'
import { formatAxis, parseAxis, splitAxis, usualAxisOf } from '../../analysis/sweep/axis.ts'
import { headlineMeasureOf } from '../../analysis/sweep/curve.ts'
import { hasTwoSides } from '../../analysis/sweep/sides/sides.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { setMeasure } from '../../base/scenario/edit/edit.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { inputNamed } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { unitOfInput } from '../controls/fieldUnits.ts'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'
import { withShownCurve } from '../state/sweepTab.ts'
import { formatAxisInField, listSweptInputs, readTypedRange } from './curveAxis.ts'
import { LimitForm } from './LimitForm.tsx'
import { type ListProps, type Option, QuestionEntry, Select, setEntry } from './QuestionEntry.tsx'
import { startingKeyOf } from './sides/shownKey.ts'

/** The value of "Safe range" among the ids of the measures. */
const BOTH_SIDES = 'both sides'

export function SweepSentence() {
  const scenario = useAppState((state) => state.draft.scenario)
  const run = useAppState((state) => state.run)
  const compared = useAppState((state) => state.view.chosen.compared)
  // The page can have chosen the first axis itself. It is then not in the scenario.
  const firstAxis = useAppState((state) => withShownCurve(state).vary?.[0])
  const problems = useSweep((state) => state.problems)
  const inputs = useMemo(() => listSweptInputs(scenario), [scenario])
  const [isLimitOpen, setIsLimitOpen] = useState(false)
  // Whether the tab shows "Safe range".
  const showsSides = useAppState((state) => state.shownSides !== undefined)
  if (firstAxis === undefined || !run) return <div className="sweep-sentence" />

  const storedAxes = scenario.vary ?? []
  const axes = [firstAxis, ...storedAxes.slice(1)]
  const hasOneAxis = axes.length === 1
  const firstInputId = splitAxis(firstAxis).id
  const measureId = headlineMeasureOf(run, comparedIn(run, compared))
  // With requirements, the sweep searches for the values that meet them, and there is no measure to choose.
  const isCurve = !scenario.requirements
  const offersLimit = isCurve && !showsSides && hasOneAxis
  // A sweep over two inputs can only show where a requirement holds. So with two axes, the form for a limit opens by
  // itself.
  const showsLimitForm = isCurve && (isLimitOpen || !hasOneAxis)
  const secondInput = hasOneAxis ? suggestSecondInput(inputs, firstInputId, scenario) : undefined
  return (
    <>
      <div className="sweep-sentence">
        {isCurve ? (
          <Select
            label="Measure"
            value={showsSides ? BOTH_SIDES : measureId}
            options={listMeasureOptions(run, scenario, firstInputId)}
            onChoose={(id) => chooseMeasure(id, firstInputId)}
          />
        ) : (
          <b>{showsSides ? 'Safe range' : 'Requirements'}</b>
        )}
        {axes.map((_, index) => (
          <AxisFields key={index} scenario={scenario} inputs={inputs} texts={axes} problems={problems} index={index} />
        ))}
        <span className="sweep-more">
          {offersLimit && (
            <button
              type="button"
              className="link"
              aria-expanded={isLimitOpen}
              onClick={() => setIsLimitOpen(!isLimitOpen)}
            >
              Set a limit
            </button>
          )}
          {secondInput && (
            <button
              type="button"
              className="link"
              onClick={() => setEntry('vary', axes, 1, formatUsualAxis(secondInput, scenario))}
            >
              Add a second input
            </button>
          )}
        </span>
      </div>
      {showsLimitForm && (
        <LimitForm scenario={scenario} vary={axes} id={measureId} onClose={() => setIsLimitOpen(false)} />
      )}
    </>
  )
}

function listMeasureOptions(run: StoredRun, scenario: Scenario, firstInputId: string): Option[] {
  const { measures } = labOf(run.scenario)
  const options = measuresBySeverity(run).map((id): Option => [id, measures[id].column])
  if (hasTwoSides(scenario, firstInputId)) options.unshift([BOTH_SIDES, 'Safe range'])
  return options
}

/**
 * Stores a measure or "Safe range" in the scenario. The latter is stored as `bothSides`, with the timeout and an
 * example limit. A measure replaces an earlier choice of "Safe range".
 */
function chooseMeasure(id: string, firstInputId: string): void {
  edit(({ bothSides: _, ...scenario }) => {
    if (id === BOTH_SIDES) return { ...scenario, bothSides: startingKeyOf(scenario, firstInputId) }
    return setMeasure(scenario, id)
  })
}

/** Returns the input for a second axis. That is most often the length of a fault. */
function suggestSecondInput(inputs: readonly Input[], firstInputId: string, scenario: Scenario): Input | undefined {
  const otherInputs = inputs.filter(({ id }) => id !== firstInputId)
  const faultLength = otherInputs.find(({ id, get }) => id.endsWith('.length') && get(scenario, 0) !== undefined)
  return faultLength ?? otherInputs[0]
}

/** Returns the text of an axis that varies an input over its usual values. */
const formatUsualAxis = (input: Input, scenario: Scenario): string => formatAxis(usualAxisOf(input, scenario))

/** `texts` has all axes, and `index` says which of them to show. `inputs` are those that the user can choose from. */
type AxisProps = ListProps & { readonly index: number; readonly inputs: readonly Input[] }

/** One axis in the sentence: "for each [Request timeout] from [2000 to 32000] ms". */
function AxisFields({ scenario, inputs, texts, problems, index }: AxisProps) {
  const { id, values: typedValues } = splitAxis(texts[index])
  const parsed = parseAxis(texts[index], scenario, '')
  const parsedAxis = 'value' in parsed ? parsed.value : undefined
  // For "Safe range", the text can name only the timeout, without values. The sweep then chooses them, and they are
  // shown. But the last sweep can still be about another input, so its id is checked.
  const axisChosenBySweep = useSweep(({ sweep }) =>
    typedValues === '' && sweep?.question.sides ? sweep.question.axes[index] : undefined,
  )
  const axis = axisChosenBySweep?.input.id === id ? axisChosenBySweep : parsedAxis
  // The unit stays while the typed range is invalid.
  const namedInput = inputNamed(scenario, id)
  const unit = namedInput ? unitOfInput(namedInput) : ''

  const chooseInput = (chosenId: string): void => {
    const input = inputs.find((candidate) => candidate.id === chosenId)
    if (!input) return
    // For a timeout with two sides, the sweep finds a suitable range by itself. So only the id is stored, without
    // values.
    const leavesRangeToSweep = texts.length === 1 && hasTwoSides(scenario, chosenId)
    setEntry('vary', texts, index, leavesRangeToSweep ? chosenId : formatUsualAxis(input, scenario))
  }
  return (
    <QuestionEntry
      list="vary"
      texts={texts}
      problems={problems}
      index={index}
      unit={unit}
      name={`input ${index + 1}`}
      label={`Values of input ${index + 1}`}
      shown={axis ? formatAxisInField(axis) : typedValues}
      isRemovable={index > 0}
      onText={(typed) => setEntry('vary', texts, index, `${id}=${readTypedRange(typed, unit)}`)}
      choice={
        <>
          <span>{index === 0 ? 'for each' : 'and each'}</span>
          <Select
            label={`Input ${index + 1}`}
            value={axis?.input.id ?? id}
            options={inputs.map((input) => [input.id, nameInput(input, inputs, scenario)])}
            onChoose={chooseInput}
          />
        </>
      }
      beforeText={<span>{axis?.list ? 'of' : 'from'}</span>}
    />
  )
}

/** Returns the label of an input, or its key if another input has the same label. */
function nameInput(input: Input, allInputs: readonly Input[], scenario: Scenario): string {
  const isLabelUnique = allInputs.filter(({ label }) => label === input.label).length === 1
  if (isLabelUnique) return input.label
  // A variant has `clients` if it uses librdkafka, which has other keys for some settings.
  const allUseLibrdkafka = scenario.variants.every(({ clients }) => clients)
  if (!allUseLibrdkafka) return input.id
  return documentedKeyOf(input.keyIn?.(scenario, 0) ?? input.id)
}
