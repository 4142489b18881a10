import { edit } from '../../../../app/state/edits.ts'
import { unreadLines, withoutOpenSettings } from '../../../../base/scenario/edit/openSettings.ts'
import { dismissFileProblems, useFileRemarks } from '../state/fileRemarks.ts'

/** The problems of the pasted files stay in view, because the review lacks a part of those. */
export function FileProblems() {
  const problems = useFileRemarks((state) => state.problems)
  if (problems.length === 0) return null
  const confirm = (): void => {
    dismissFileProblems()
    edit((system) => withoutOpenSettings(system, [unreadLines]))
  }
  return (
    <div className="notice warn system-problems">
      <p>
        <strong>The review could not use a part of your configuration.</strong> {problems.join(' ')}{' '}
        <button type="button" className="link" onClick={confirm}>
          I have corrected this
        </button>
      </p>
    </div>
  )
}
