import { Fragment, useEffect, useMemo, useRef } from 'react'
import { formatNumber } from '../../../base/core/text/number.ts'
import { linesOf } from './markedLines.ts'
import { useMarkedLines } from './state.ts'

/** The limits keep the layout of an excerpt as fast as that of a short text. */
const MAX_MARKS = 50
const MAX_LINE_LENGTH = 1000
/** The lines before and after each marked one. */
const AROUND = [-3, -2, -1, 0, 1, 2, 3]

/** In place of a text that is too long to edit: its start, and the lines around the marked ones. */
export function TextExcerpt({ text }: { readonly text: string }) {
  const { lines: marked, revealed } = useMarkedLines()
  const lines = useMemo(() => linesOf(text), [text])
  const box = useRef<HTMLElement>(null)
  const centers = [1, ...marked.slice(0, MAX_MARKS), ...(revealed ? [revealed.line] : [])]
  const shown = [...new Set(centers.flatMap((line) => AROUND.map((offset) => line + offset)))]
    .filter((line) => line >= 1 && line <= lines.length)
    .sort((a, b) => a - b)
  useEffect(() => {
    const row = box.current?.querySelector<HTMLElement>(`[data-line="${revealed?.line}"]`)
    if (row && box.current) box.current.scrollTop = row.offsetTop - box.current.clientHeight / 3
  }, [revealed])
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
      <section ref={box} className="text-box text-excerpt" aria-label="Parts of your text" tabIndex={0} translate="no">
        {shown.map((line) => (
          <Fragment key={line}>
            <div data-line={line} data-marked={marked.includes(line)}>
              {lines[line - 1].slice(0, MAX_LINE_LENGTH)}
              {lines[line - 1].length > MAX_LINE_LENGTH && '…'}
            </div>
            {line < lines.length && !shown.includes(line + 1) && <div>…</div>}
          </Fragment>
        ))}
      </section>
      <p className="doctor-note">This text has {formatNumber(text.length)} characters. It is too long to edit here.</p>
    </>
  )
}
