// The side column for both sides of a timeout: what the user's own value does on each, and a value to take.

import { useMemo } from 'react'
import { describeReading, scenarioOfRun } from '../../analysis/sweep/runs.ts'
import { describeTests } from '../../analysis/sweep/scope.ts'
import { delayBoundOf } from '../../analysis/sweep/sides/longestDelay.ts'
import { DELAY, FAILURE, nameOfDelay, nameOfFailure, type Sides } from '../../analysis/sweep/sides/sides.ts'
import type { Sweep, VariantSweep } from '../../analysis/sweep/sweep.ts'
import { statusOfTally } from '../../analysis/trials/tally.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { setInput } from '../../base/scenario/inputs/inputs.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useExperiment } from '../frame/useExperiment.ts'
import { shownKeysOf } from '../scenario/inputs/shownKeys.ts'
import { edit } from '../state/edits.ts'
import { openSweptRun } from './openRun.ts'

type Props = { readonly sweep: Sweep; readonly sides: Sides }

export function SidesResult({ sweep, sides }: Props) {
  const having = sweep.variants.filter(({ hasInput }) => hasInput)
  return (
    <>
      <Suggestion sweep={sweep} />
      {having.map((variant) => (
        <OwnValue key={variant.index} {...{ sweep, sides, variant }} />
      ))}
      <div className="part">
        {[...new Set(having.flatMap(({ caveats }) => caveats))].map((text) => (
          <p key={text}>{withNonBreakingSpaces(text)}</p>
        ))}
        <details>
          <summary>What was tested</summary>
          <p className="sweep-tested">{withNonBreakingSpaces(describeTests(sweep).join(' '))}</p>
        </details>
      </div>
    </>
  )
}

function Suggestion({ sweep: { suggested, question } }: Pick<Props, 'sweep'>) {
  if (suggested === undefined) return null
  const {
    scenario,
    axes: [{ input }],
  } = question
  const variants = [...scenario.variants.keys()].filter((variant) => input.get(scenario, variant) !== undefined)
  return (
    <div className="part">
      <h3>In the middle of the range</h3>
      <p className="sweep-suggested">
        <code>
          {shownKeysOf(input, scenario, variants)
            .map((key) => `${key}=${suggested}`)
            .join(' ')}
        </code>
        <button
          type="button"
          disabled={variants.every((variant) => input.get(scenario, variant) === suggested)}
          onClick={() => edit((before) => setInput(before, input, variants, suggested))}
        >
          Use it
        </button>
      </p>
    </div>
  )
}

function OwnValue({ sweep: { question, variants }, sides, variant }: Props & { readonly variant: VariantSweep }) {
  const { scenario, name, own, ownPosition: at = 0 } = variant
  const tallies = own?.tallies ?? []
  const hasLength =
    sides.length !== undefined && tallies.length > 0 && at > 0 && statusOfTally(tallies[DELAY]) !== 'not tested'
  const { result: bound, error } = useExperiment(
    useMemo(
      () => (hasLength ? () => delayBoundOf(question.model, scenario, sides, at) : undefined),
      [hasLength, question, scenario, sides, at],
    ),
  )
  const { reading } = tallies[FAILURE]?.worst ?? {}
  const { delay, failure } = sides.tradeOff
  const upTo = (ms: number): string => `${reading?.atLeast ? '' : 'up to '}${formatResultDuration(ms)}`
  return (
    <div className="part">
      <h3>
        With {readableValue(question.axes[0].input, at)}
        {variants.length > 1 && `: ${name}`}
      </h3>
      {own?.rejection && <p>{own.rejection}</p>}
      {reading && (
        <RunLine label="See this run" scenario={() => scenarioOfRun(question, FAILURE, tallies[FAILURE].worst, [at])}>
          {`${nameOfFailure(sides)}, ${describeReading(question, failure.measure, reading, upTo)}.`}
        </RunLine>
      )}
      {bound && (
        <RunLine
          label={bound.outlasted ? 'See a longer one' : 'See that run'}
          scenario={() => ({
            ...scenarioOfRun(question, DELAY, bound.harmfulRun, [at]),
            title: capitalize(nameOfDelay(sides, bound.harmful)),
          })}
        >
          {bound.outlasted
            ? `${nameOfDelay(sides, bound.outlasted, 'up to ')} ${delay.noHarm}.`
            : `${nameOfDelay(sides, bound.harmful)} ${delay.harm}.`}
        </RunLine>
      )}
      {error && <p role="alert">The test of the delay failed: {error}</p>}
    </div>
  )
}

type LineProps = { readonly label: string; readonly scenario: () => Scenario; readonly children: string }

const RunLine = ({ label, scenario, children }: LineProps) => (
  <p>
    {withNonBreakingSpaces(capitalize(children))}{' '}
    <button type="button" className="link" onClick={() => openSweptRun(scenario())}>
      {label}
    </button>
  </p>
)
