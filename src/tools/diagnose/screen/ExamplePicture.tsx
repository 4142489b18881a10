import { RunPicture } from '../../doctor/screen/RunPicture.tsx'
import { FIRST_CAUSES, type ListedCause } from '../diagnosis.ts'

/** For a text that has nothing to draw: the run of its first cause, or of the next one if that has no run. */
export function ExamplePicture({ causes }: { readonly causes: readonly ListedCause[] }) {
  const { text, attempt } = causes.slice(0, FIRST_CAUSES).find((cause) => typeof cause.attempt === 'object') ?? {}
  if (typeof attempt !== 'object') return null
  return (
    <section className="log-part">
      <header>
        <h2>An example, not your log</h2>
        <p className="log-note">
          The lines that you pasted have no error with a timestamp. The picture shows a simulation of one possible
          cause: {text}.
        </p>
      </header>
      <RunPicture scenario={attempt.scenario} />
    </section>
  )
}
