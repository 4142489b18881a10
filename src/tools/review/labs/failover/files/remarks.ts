// Collects what becomes of each setting of the configuration files.

import type { ConfigInput } from '../../../../../analysis/configFiles/types.ts'
import type { Problem } from '../../../../../base/core/problem.ts'
import type { Open } from '../../../../../base/scenario/edit/openSettings.ts'
import type { ConfiguredSystem } from '../../../configured.ts'

export type ReadFile = { readonly name: string; readonly input: ConfigInput }

export class Remarks {
  readonly applied: ConfiguredSystem['applied'][number][] = []
  /** A note only informs the user, and a problem is something to correct. */
  readonly notes = new Set<string>()
  readonly problems: Problem[] = []
  /** The settings that could change a result, although the run lacks them. */
  readonly open: Open[] = []
  /** The keys that a file has for the wrong process. They are open, unless another file has them for the right one. */
  readonly misplaced: Open[] = []
  /** The names of the settings that have no effect on the results. */
  readonly harmless = new Set<string>()

  note(file: string, text: string): void {
    this.notes.add(`${file}: ${text}`)
  }

  problem(file: string, what: string, hint: string): void {
    this.problems.push({ path: file, what, hint })
  }
}
