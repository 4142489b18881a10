import { useMemo, useState } from 'react'
import { measuresBySeverity } from '../../analysis/results/measures.ts'
import { formatAxis, formatValues, parseAxis, splitAxis, usualAxisOf } from '../../analysis/sweep/axis.ts'
import { headlineMeasureOf } from '../../analysis/sweep/curve.ts'
import { hasTwoSides } from '../../analysis/sweep/sides/sides.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { setMeasure } from '../../base/scenario/edit/edit.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'
import { withShownCurve } from '../state/sweepTab.ts'
import { sweptInputsOf } from './curveAxis.ts'
import { LimitForm } from './LimitForm.tsx'
import { type ListProps, QuestionEntry, Select, setEntry } from './QuestionEntry.tsx'
import { startingKeyOf } from './sides/shownKey.ts'

const BOTH_SIDES = 'both sides'

/** The question as a sentence whose parts can be changed: "Writes stop for each Request timeout from 2 s to 32 s". */
export function SweepSentence() {
  const scenario = useAppState((state) => state.draft.scenario)
  const run = useAppState((state) => state.run)
  const compared = useAppState((state) => state.view.chosen.compared)
  const first = useAppState((state) => withShownCurve(state).vary?.[0])
  const problems = useSweep((state) => state.problems)
  const inputs = useMemo(() => sweptInputsOf(scenario), [scenario])
  const [setsLimit, setSetsLimit] = useState(false)
  const hasSides = useAppState((state) => state.shownSides !== undefined)
  if (first === undefined || !run) return <div className="sweep-sentence" />
  const vary = [first, ...(scenario.vary ?? []).slice(1)]
  const { measures } = labOf(run.scenario)
  const measure = headlineMeasureOf(run, comparedIn(run, compared))
  const timeout = splitAxis(first).id
  const isCurve = !scenario.requirements
  const showsLimit = isCurve && (setsLimit || vary.length > 1)
  const unused = inputs.filter(({ id }) => !vary.some((text) => splitAxis(text).id === id))
  // The length of a fault is what a second axis is most often about.
  const next = unused.find(({ id, get }) => id.endsWith('.length') && get(scenario, 0) !== undefined) ?? unused[0]
  return (
    <>
      <div className="sweep-sentence">
        {isCurve ? (
          <Select
            label="Measure"
            value={hasSides ? BOTH_SIDES : measure}
            options={[
              ...(hasTwoSides(scenario, timeout) ? [[BOTH_SIDES, 'Safe range'] as const] : []),
              ...measuresBySeverity(run).map((id) => [id, measures[id].column] as const),
            ]}
            onChoose={(id) =>
              edit(({ bothSides: _, ...before }) =>
                id === BOTH_SIDES ? { ...before, bothSides: startingKeyOf(before, timeout) } : setMeasure(before, id),
              )
            }
          />
        ) : (
          <b>{hasSides ? 'Safe range' : 'Requirements'}</b>
        )}
        {vary.map((_, index) => (
          <AxisFields key={index} {...{ scenario, inputs, problems, index }} texts={vary} />
        ))}
        <span className="sweep-more">
          {isCurve && !hasSides && vary.length === 1 && (
            <button type="button" className="link" aria-expanded={setsLimit} onClick={() => setSetsLimit(!setsLimit)}>
              Set a limit
            </button>
          )}
          {vary.length === 1 && next && (
            <button type="button" className="link" onClick={() => setEntry('vary', vary, 1, usualText(next, scenario))}>
              Add a second input
            </button>
          )}
        </span>
      </div>
      {showsLimit && <LimitForm {...{ scenario, vary }} id={measure} onClose={() => setSetsLimit(false)} />}
    </>
  )
}

const usualText = (input: Input, scenario: Scenario): string => formatAxis(usualAxisOf(input, scenario))

type AxisProps = ListProps & { readonly index: number; readonly inputs: readonly Input[] }

function AxisFields({ scenario, inputs, texts, problems, index }: AxisProps) {
  const text = texts[index]
  const { id, values } = splitAxis(text)
  const parsed = parseAxis(text, scenario, '')
  const ofSides = useSweep(({ sweep }) =>
    values === '' && sweep?.question.sides ? sweep.question.axes[index] : undefined,
  )
  const axis = ofSides?.input.id === id ? ofSides : 'value' in parsed ? parsed.value : undefined
  const isAmbiguous = (label: string): boolean => inputs.filter((each) => each.label === label).length > 1
  const keyOf = ({ id: own, keyIn }: Input): string =>
    scenario.variants.every(({ clients }) => clients) ? documentedKeyOf(keyIn?.(scenario, 0) ?? own) : own
  const choose = (chosen: string): void => {
    const input = inputs.find((each) => each.id === chosen)
    // The range of both sides follows their limit and their delay.
    if (input)
      setEntry(
        'vary',
        texts,
        index,
        texts.length === 1 && hasTwoSides(scenario, chosen) ? chosen : usualText(input, scenario),
      )
  }
  return (
    <QuestionEntry
      list="vary"
      {...{ texts, problems, index, axis }}
      name={`input ${index + 1}`}
      label={`Values of input ${index + 1}`}
      shown={axis ? formatValues(axis) : values}
      isRemovable={index > 0}
      onText={(typed) => setEntry('vary', texts, index, `${id}=${typed}`)}
      choice={
        <>
          <span>{index === 0 ? 'for each' : 'and each'}</span>
          <Select
            label={`Input ${index + 1}`}
            value={axis?.input.id ?? id}
            options={inputs.map((each) => [each.id, isAmbiguous(each.label) ? keyOf(each) : each.label])}
            onChoose={choose}
          />
        </>
      }
      beforeText={<span>{axis?.list ? 'of' : 'from'}</span>}
    />
  )
}
