import { useMemo } from 'react'
import { formatAxis, formatValues, parseAxis, splitAxis, usualAxisOf } from '../../analysis/sweep/axis.ts'
import { likelyInputsOf } from '../../analysis/sweep/suggest.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useAppState } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'
import { type ListProps, QuestionEntry, Select, setEntry } from './QuestionEntry.tsx'
import { Requirements } from './Requirements.tsx'

/** What the sweep varies, and what must hold. */
export function SweepForm() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { vary = [], requirements = [] } = scenario
  const problems = useSweep((state) => state.problems)
  const inputs = useMemo(() => likelyInputsOf(scenario), [scenario])
  const unused = inputs.filter(({ id }) => !vary.some((text) => splitAxis(text).id === id))
  // The length of a fault is what a second axis is most often about.
  const next = unused.find(({ id, get }) => id.endsWith('.length') && get(scenario, 0) !== undefined) ?? unused[0]
  return (
    <>
      <div className="sweep-form">
        <h2>Vary</h2>
        {vary.map((_, index) => (
          <AxisFields key={index} {...{ scenario, inputs, problems, index }} texts={vary} />
        ))}
        {vary.length === 1 && next && (
          <button type="button" className="link" onClick={() => setEntry('vary', vary, 1, usualText(next, scenario))}>
            Add a second input
          </button>
        )}
      </div>
      <div className="sweep-form">
        <h2>Requirements</h2>
        <Requirements {...{ scenario, problems }} texts={requirements} />
      </div>
    </>
  )
}

const usualText = (input: Input, scenario: Scenario): string => formatAxis(usualAxisOf(input, scenario))

type AxisProps = ListProps & { readonly index: number; readonly inputs: readonly Input[] }

function AxisFields({ scenario, inputs, texts, problems, index }: AxisProps) {
  const text = texts[index]
  const { id, values } = splitAxis(text)
  const parsed = parseAxis(text, scenario, '')
  const axis = 'value' in parsed ? parsed.value : undefined
  const isAmbiguous = (label: string): boolean => inputs.filter((each) => each.label === label).length > 1
  const choose = (chosen: string): void => {
    const input = inputs.find((each) => each.id === chosen)
    if (input) setEntry('vary', texts, index, usualText(input, scenario))
  }
  return (
    <QuestionEntry
      list="vary"
      {...{ texts, problems, index }}
      name={`input ${index + 1}`}
      label={`Values of input ${index + 1}`}
      shown={axis ? formatValues(axis) : values}
      onText={(typed) => setEntry('vary', texts, index, `${id}=${typed}`)}
      choice={
        <Select
          label={`Input ${index + 1}`}
          value={axis?.input.id ?? id}
          options={inputs.map((each) => [each.id, isAmbiguous(each.label) ? each.id : each.label])}
          onChoose={choose}
        />
      }
    />
  )
}
