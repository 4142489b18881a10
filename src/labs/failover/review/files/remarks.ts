// Collects what becomes of each setting of the configuration files.

import type { Configured } from '../../../../analysis/doctor/configured.ts'
import type { ConfigInput } from '../../../../analysis/doctor/input/types.ts'
import type { Problem } from '../../../../base/core/problem.ts'

export type ReadFile = { readonly name: string; readonly input: ConfigInput }

export class Remarks {
  readonly applied: Configured['applied'][number][] = []
  readonly notes = new Set<string>()
  readonly problems: Problem[] = []
  /** The settings that the lab has, but whose value in a file is not used. */
  readonly unused: string[] = []
  /** The settings that the lab does not have. */
  readonly unsimulated: string[] = []

  note(file: string, text: string): void {
    this.notes.add(`${file}: ${text}`)
  }

  problem(file: string, what: string, hint: string): void {
    this.problems.push({ path: file, what, hint })
  }
}
