import { useId } from 'react'
import { releasesOf } from '../../../analysis/learn/figures/figure.ts'
import { type FigureState, withRelease, withSituation } from '../../../analysis/learn/figures/state.ts'

type Props = { readonly state: FigureState; readonly onChoose: (state: FigureState) => void }

/** What goes wrong, and in which release. */
export function FigureChoices({ state, onChoose }: Props) {
  const { figure, situation, kafka } = state
  const subjectId = useId()
  const possible = releasesOf(figure, situation)
  return (
    <div className="figure-choices">
      <fieldset aria-labelledby={subjectId}>
        <span id={subjectId}>{figure.subject}</span>
        {figure.situations.map((each) => (
          <button
            key={each.id}
            type="button"
            aria-pressed={each === situation}
            onClick={() => onChoose(withSituation(state, each))}
          >
            {each.label}
          </button>
        ))}
      </fieldset>
      {figure.releases.length > 1 && (
        <fieldset
          className="figure-releases"
          aria-label={figure.inLibrdkafka ? 'Kafka release or client' : 'Kafka release'}
        >
          {figure.releases.map((each) => (
            <button
              key={each.kafka}
              type="button"
              aria-pressed={each.kafka === kafka}
              disabled={!possible.includes(each)}
              title={possible.includes(each) ? undefined : `This situation is not simulated for Kafka ${each.kafka}.`}
              onClick={() => onChoose(withRelease(state, each.kafka))}
            >
              {each.kafka} <small>{each.change.replace('+ ', '+\u00a0')}</small>
            </button>
          ))}
        </fieldset>
      )}
    </div>
  )
}
