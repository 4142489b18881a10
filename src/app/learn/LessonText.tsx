import { partsOf } from '../../analysis/learn/lesson.ts'
import type { ValueSource } from '../../analysis/results/values.ts'
import { colorsOf } from '../../drawing/svg/tones.ts'
import { DottedName, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { palette } from '../controls/shapes.ts'

/** A text of a lesson with the run's numbers. A term has the color of its part of the picture. */
export const LessonText = ({ text, source }: { readonly text: string; readonly source: ValueSource }) =>
  partsOf(text, source).map(({ text, isCode, tone }, n) => {
    const words = isCode ? (
      <code>
        <DottedName text={text} />
      </code>
    ) : (
      withNonBreakingSpaces(text)
    )
    if (!tone) return <span key={n}>{words}</span>
    const { fill, ink } = colorsOf(tone, palette)
    return (
      <mark key={n} style={{ background: fill, color: ink }}>
        {words}
      </mark>
    )
  })
