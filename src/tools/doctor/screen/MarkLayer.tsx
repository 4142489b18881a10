// Numbers and marks the lines of a text area, which cannot style a part of its text.
//
// An invisible copy of the text lies behind it, with the same font and width, so both wrap at the same places. Each line
// is a block with its number. Far down in a long text, the lines between 2 marks are 1 block, and the copy ends at the last mark.

import { type RefObject, useEffect, useMemo, useRef } from 'react'
import { linesOf } from './markedLines.ts'
import { useMarkedLines } from './state.ts'

type Props = { readonly text: string; readonly box: RefObject<HTMLTextAreaElement | null> }
type Block = { readonly line: number; readonly text: string }

/** More blocks would slow down typing. */
const FIRST_LINES = Array.from({ length: 500 }, (_, index) => index + 1)

/** Each of the first lines, and each in `own`, gets a block to itself. */
function blocksOf(text: string, own: readonly number[]): Block[] {
  const lines = text ? linesOf(text) : []
  const sorted = [...new Set([...FIRST_LINES, ...own])]
    .filter((line) => line >= 1 && line <= lines.length)
    .sort((a, b) => a - b)
  return sorted.flatMap((line, index) => {
    const previous = sorted[index - 1] ?? 0
    const between = { line: previous + 1, text: lines.slice(previous, line - 1).join('\n') }
    return [...(line > previous + 1 ? [between] : []), { line, text: lines[line - 1] }]
  })
}

export function MarkLayer({ text, box }: Props) {
  const { lines, revealed } = useMarkedLines()
  const copy = useRef<HTMLDivElement>(null)
  const blocks = useMemo(() => blocksOf(text, revealed ? [...lines, revealed.line] : lines), [text, lines, revealed])
  useEffect(() => (box.current && copy.current ? follow(box.current, copy.current) : undefined), [box])
  useEffect(() => {
    const block = copy.current?.querySelector<HTMLElement>(`[data-line="${revealed?.line}"]`)
    if (block && box.current) scrollTo(box.current, block)
  }, [revealed, box])
  const marked = new Set(lines)
  return (
    <div className="text-marks" aria-hidden="true" translate="no">
      <div ref={copy}>
        {blocks.map(({ line, text }) => (
          <div key={line} data-line={line} data-marked={marked.has(line)}>
            <i data-number={line} />
            {text}
          </div>
        ))}
      </div>
    </div>
  )
}

/** Keeps the width and the scroll position of the copy. Returns the function that stops this. */
function follow(box: HTMLTextAreaElement, copy: HTMLElement): () => void {
  const move = (): void => copy.style.setProperty('translate', `0 ${-box.scrollTop}px`)
  // The content is narrower while the box has a scroll bar.
  const resized = new ResizeObserver(([entry]) => {
    if (entry) copy.style.width = `${entry.contentRect.width}px`
  })
  resized.observe(box)
  box.addEventListener('scroll', move)
  return () => {
    resized.disconnect()
    box.removeEventListener('scroll', move)
  }
}

function scrollTo(box: HTMLTextAreaElement, { offsetTop, offsetHeight }: HTMLElement): void {
  const isInView = offsetTop >= box.scrollTop && offsetTop + offsetHeight <= box.scrollTop + box.clientHeight
  if (!isInView) box.scrollTop = offsetTop - Math.max(0, (box.clientHeight - offsetHeight) / 2)
}
