import { useEffect, useState } from 'react'
import { reportLoadError } from '../state/loadError.ts'
import type { OpenedSlide } from './openSlides.ts'

/** Returns the slides that `open` gives, once they are there. Another function opens them anew, so the caller memoizes it. */
export function useOpened(open: () => Promise<OpenedSlide[]>): readonly OpenedSlide[] | undefined {
  const [result, setResult] = useState<{ readonly open: unknown; readonly slides: OpenedSlide[] }>()
  useEffect(() => {
    let isWanted = true
    open().then((slides) => isWanted && setResult({ open, slides }), reportLoadError)
    return () => {
      isWanted = false
    }
  }, [open])
  return result?.open === open ? result.slides : undefined
}
