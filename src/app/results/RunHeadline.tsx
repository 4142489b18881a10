// The headline of the page's run. What other seeds show arrives later and makes it longer. Nothing below it may move
// then, so it keeps the height that it has without those words, and its letters get smaller.

import { useLayoutEffect, useRef } from 'react'
import type { Headline, HeadlineLink } from '../../analysis/results/result.ts'
import { joinWords } from '../../base/core/wording.ts'
import { setMeasure } from '../../base/scenario/edit/edit.ts'
import { edit } from '../state/edits.ts'
import { slowLabRun } from '../state/run.ts'
import { showCase } from '../state/suggestedEdits.ts'
import { HeadlineView } from './HeadlineView.tsx'
import { useHeadline } from './useHeadline.ts'

/** An embedded or presented headline is not editable, and so has no links. */
export function RunHeadline({ isEditable }: { readonly isEditable: boolean | undefined }) {
  const headline = useHeadline()
  const isRunning = slowLabRun.useStatus((status) => !headline && status.isRunning)
  const heading = useRef<HTMLHeadingElement>(null)
  const lateWords = headline?.linkedWords?.find(({ action }) => action.kind === 'case')

  useLayoutEffect(() => {
    const element = heading.current
    if (!element || !headline || !lateWords) return undefined
    // The piece before a link joins it to the earlier words.
    const earlier = headline.sentence.slice(0, lateWords.from - 1)
    const fit = (): void => shrinkToHeight(element, measureHeight(element, earlier))
    fit()
    addEventListener('resize', fit)
    return () => removeEventListener('resize', fit)
  }, [headline, lateWords])

  if (!headline) return <HeadlineView sentence={[isRunning ? 'Computing…' : 'No result']} />
  // The longer headline is a new element, so the earlier one needs no reset of its size.
  return (
    <HeadlineView
      key={lateWords ? 'late' : 'first'}
      ref={heading}
      {...headline}
      onFollow={isEditable ? follow : undefined}
    />
  )
}

function follow(action: HeadlineLink['action']): void {
  if (action.kind === 'case') showCase(action.show)
  else edit((scenario) => setMeasure(scenario, action.measure))
}

/** Returns the height in pixels of a heading if it has only this start of its sentence. */
function measureHeight(heading: HTMLElement, start: Headline['sentence']): number {
  const characters = joinWords(start).length
  const copy = heading.cloneNode(true) as HTMLElement
  while (copy.textContent.length > characters) copy.lastChild?.remove()
  copy.style.cssText = `--characters: ${characters}`
  heading.after(copy)
  const { height } = copy.getBoundingClientRect()
  copy.remove()
  return height
}

const SMALLEST_FONT_PX = 13
const FONT_STEP_PX = 0.5

/** Makes the letters smaller until the heading fits. If even the smallest ones need more room, it gets that. */
function shrinkToHeight(heading: HTMLElement, height: number): void {
  heading.style.minHeight = `${height}px`
  heading.style.fontSize = ''
  let fontPx = Number.parseFloat(getComputedStyle(heading).fontSize)
  while (heading.getBoundingClientRect().height > Math.ceil(height) && fontPx > SMALLEST_FONT_PX) {
    fontPx -= FONT_STEP_PX
    heading.style.fontSize = `${fontPx}px`
  }
}
