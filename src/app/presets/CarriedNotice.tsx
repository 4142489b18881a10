import { groupBy } from '../../base/core/groupBy.ts'
import { Icon } from '../controls/Icon.tsx'
import { navigateToScenario } from '../state/addressBar.ts'
import { type Carried, type RunObstacle, setAppState } from '../state/state.ts'
import './carriedNotice.css'

const obstacles: { readonly [obstacle in RunObstacle]: string } = {
  lacks: 'This example does not use these values from your previous scenario',
  sets: 'This example replaces these values from your previous scenario',
  conflicts: 'This example cannot run with these values from your previous scenario',
}

/** Says which of the user's values a preset was opened with, and which it could not take. */
export default function CarriedNotice({ carried: { kept, left, original } }: { readonly carried: Carried }) {
  return (
    <div className="notice carried" role="status">
      <p>
        {kept.length > 0 && <Values label="Your values are kept" texts={kept} />}
        {[...groupBy(left, ({ obstacle }) => obstacle)].map(([obstacle, values]) => (
          <Values key={obstacle} label={obstacles[obstacle]} texts={values.map(({ text }) => text)} />
        ))}
        {original && (
          <button type="button" className="link" onClick={() => void navigateToScenario(original)}>
            Use the example’s values
          </button>
        )}
      </p>
      <button
        type="button"
        className="icon bare"
        aria-label="Close this notice"
        onClick={() => setAppState({ carried: undefined })}
      >
        <Icon name="remove" />
      </button>
    </div>
  )
}

const Values = ({ label, texts }: { readonly label: string; readonly texts: readonly string[] }) => (
  <>
    <strong>{label}:</strong> {texts.join(', ')}.{' '}
  </>
)
