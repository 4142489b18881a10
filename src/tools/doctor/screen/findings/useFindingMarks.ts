import { useEffect } from 'react'
import type { Section } from '../../../../analysis/configFiles/types.ts'
import { linesAbout, type ReportedFinding } from '../../report.ts'
import { markLines } from '../markedLines.ts'

/** The lines of each open finding, the last opened one first. */
let open: readonly (readonly number[])[] = []

const markAll = (reveal: boolean): void => markLines([...new Set(open.flat())], { reveal })

/** Marks the lines of a finding in the text while the finding is open. The text does not scroll while the user types. */
export function useFindingMarks(finding: ReportedFinding, section: Section | undefined, isOpen: boolean): void {
  useEffect(() => {
    const mark = isOpen ? linesAbout(finding, section) : []
    if (mark.length === 0) return
    open = [mark, ...open]
    markAll(!(document.activeElement instanceof HTMLTextAreaElement))
    return () => {
      open = open.filter((each) => each !== mark)
      markAll(false)
    }
  }, [finding, section, isOpen])
}
