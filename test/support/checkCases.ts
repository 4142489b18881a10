// Tests a check of the configuration check with a table of cases.

import { expect, test } from 'vitest'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import type { Configuration, FindingSeverity } from '../../src/tools/doctor/check.ts'
import { applyFix, examine, formatChanges } from './doctor.ts'

/** Without a severity, the check does not apply. `fix` is written as `key=value key=value`. */
type Case = readonly [name: string, config: Configuration, severity?: FindingSeverity, says?: string, fix?: string]

/** A fix must come with a run, and the check must find the fixed configuration fine. */
export function testCheck(id: string, cases: readonly Case[]): void {
  for (const [name, config, severity, says = '', fix = ''] of cases)
    test(`${id}: ${name}`, async () => {
      const outcome = await examine(id, config)
      expect(outcome?.severity).toBe(severity)
      expect(toPlainText(outcome?.sentence ?? [])).toContain(says)
      expect(formatChanges(outcome?.fix)).toBe(fix)
      if (!outcome?.fix) return
      expect(outcome).toMatchObject({ scenario: { v: 1 }, fix: { verifiedBy: 'run' } })
      expect((await examine(id, applyFix(config, outcome.fix)))?.severity).toBe('fine')
    })
}
