import { describeOwnValue, describeRange, remarksOf } from '../../analysis/sweep/answer.ts'
import type { SweepQuestion } from '../../analysis/sweep/question.ts'
import { type Remark, scenarioOfRun } from '../../analysis/sweep/runs.ts'
import { describeTests } from '../../analysis/sweep/scope.ts'
import type { VariantSweep } from '../../analysis/sweep/sweep.ts'
import { formatTally } from '../../analysis/sweep/table.ts'
import { formatScope } from '../../analysis/trials/requirement.ts'
import { statusOfTally } from '../../analysis/trials/tally.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Row } from '../controls/Row.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import Share from '../frame/Share.tsx'
import { useAppState } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { openSweptRun } from './openRun.ts'
import { Requirements } from './Requirements.tsx'

/** The requirements, the safe range of each variant, what fails beside it, and what was tested. */
export function SweepResult() {
  const sweep = useSweep((state) => finishedSweep(state) && state.sweep)
  const problems = useSweep((state) => state.problems)
  const scenario = useAppState((state) => state.draft.scenario)
  let status = 'Testing…'
  if (sweep) status = 'The sweep is complete.'
  else if (problems.length > 0) status = 'There is no result until you correct the invalid field.'
  return (
    <div className="sweep-result">
      <div className="sweep-form">
        <h3>Requirements</h3>
        <Requirements {...{ scenario, problems }} texts={scenario.requirements ?? []} mayBeEmpty />
      </div>
      <p className={sweep ? 'unseen' : 'part quiet'} role="status">
        {status}
      </p>
      {sweep && <Share label="Review card" />}
      {sweep?.variants.map((variant) => (
        <VariantResult
          key={variant.index}
          question={sweep.question}
          variant={variant}
          isNamed={sweep.variants.length > 1}
        />
      ))}
      {sweep && (
        <div className="part">
          <p className="sweep-tested">{withNonBreakingSpaces(describeTests(sweep).join(' '))}</p>
        </div>
      )}
    </div>
  )
}

type Props = { readonly question: SweepQuestion; readonly variant: VariantSweep; readonly isNamed: boolean }

function VariantResult({ question, variant, isNamed }: Props) {
  const { name, own, ownPosition, hasInput } = variant
  const range = withNonBreakingSpaces(describeRange(question, variant))
  // The remark on untested values links to the lab that shows why.
  const doubted = variant.values.flatMap(({ tallies }) => tallies).find(({ worst }) => worst.doubts?.length)
  useLabPart(doubted && question.model.unmetPremise?.(doubted.worst.scenario(), 0)?.lab, 'convert')
  return (
    <div className="part">
      <h3>{isNamed ? name : range}</h3>
      {isNamed && <p>{hasInput ? range : describeOwnValue(question, variant)}</p>}
      {remarksOf(question, variant).map((remark, n) => (
        <RemarkView key={n} {...remark} />
      ))}
      {own && own.tallies.length > 0 && <h4>With your values</h4>}
      {own?.tallies.map((tally, n) => {
        const requirement = question.requirements[n]
        const scope = formatScope(requirement.faults)
        return (
          <Row
            key={n}
            name={
              <>
                {requirement.measure.label} {scope && <small>with {scope}</small>}
              </>
            }
          >
            <button
              type="button"
              className="link"
              title="Open the worst run"
              onClick={() => openSweptRun(scenarioOfRun(question, n, tally.worst, [ownPosition]))}
            >
              {withNonBreakingSpaces(
                statusOfTally(tally) === 'not tested' ? 'not tested' : formatTally(requirement, tally),
              )}
            </button>
          </Row>
        )
      })}
    </div>
  )
}

const RemarkView = ({ text, links = [] }: Remark) => (
  <p>
    {withNonBreakingSpaces(text)}
    <span className="sweep-links">
      {links.map(({ label, scenario }) => (
        <button key={label} type="button" className="link" onClick={() => openSweptRun(scenario)}>
          {label}
        </button>
      ))}
    </span>
  </p>
)
