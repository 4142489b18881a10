import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { inputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { discardInvalidInput, edit } from '../state/edits.ts'
import { findLoweringEdit } from '../state/lowerOtherSetting.ts'
import { useAppState } from '../state/state.ts'
import { focusField } from './focus.ts'

/** The validation problem at a path, or undefined if there is none. */
export function useProblem(path: string) {
  const error = useAppState((state) => state.draft.invalidInputs[path]?.problem)
  const refused = useAppState((state) => draftProblemsOf(state.draft.scenario).find((problem) => problem.path === path))
  return error ?? refused
}

type Props = {
  readonly id?: string
  readonly path: string
  /** The error is not beside its field, so it repeats what was typed. */
  readonly showsText?: boolean
}

/** The error at a path, with the edit that would make the value valid, and a button that restores the last valid value. */
export function FieldError({ id, path, showsText }: Props) {
  const problem = useProblem(path)
  const invalid = useAppState((state) => state.draft.invalidInputs[path])
  const scenario = useAppState((state) => invalid && state.draft.scenario)
  const rejecter = useAppState(({ draft }) => rejecterOf(draft.scenario, path))
  if (problem === undefined) return null
  const remedy = scenario && findLoweringEdit(invalid, scenario)
  return (
    <span className="complaint" id={id} role="alert">
      {showsText && scenario && (
        <strong>
          “{invalid.text}” was not applied{forField(scenario, path)}.{' '}
        </strong>
      )}
      {problem.kafka === 'refuses' && !problem.statesRejection && <strong>{rejecter} rejects this value. </strong>}
      {problem.what} {problem.hint}{' '}
      {remedy && (
        <>
          <button type="button" className="link" onClick={() => edit(remedy.apply)}>
            {remedy.label}
          </button>{' '}
        </>
      )}
      {invalid && (
        <button
          type="button"
          className="link"
          onClick={() => {
            if (document.getElementsByName(path).length > 0) focusField(path)
            discardInvalidInput(path)
          }}
        >
          Restore the last valid value
        </button>
      )}
    </span>
  )
}

/** Who checks the value at a path: `librdkafka` for one of its settings, and else `Kafka`. */
function rejecterOf({ variants, world }: Scenario, path: string): string {
  const [, index, key] = /^variants\.(\d+)\.config\.\w+\.(.+)/.exec(path) ?? []
  const variant = key && variants.at(Number(index))
  return (variant && settingOf(variant, key, componentOf(world.workload))?.client) || 'Kafka'
}

/** ` for delivery.timeout.ms`. Empty if the path is not that of a named input. */
function forField(scenario: Scenario, path: string): string {
  for (const input of inputsOf(scenario))
    for (const variant of scenario.variants.keys())
      if (input.path(scenario, variant) === path)
        return ` for ${documentedKeyOf(input.keyIn?.(scenario, variant) ?? input.label)}`
  return ''
}
