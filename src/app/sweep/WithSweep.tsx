// The parts of the page that show a sweep. They are loaded when its tab is first opened. Suspense would hold them back
// for 300 ms.

import { type ReactNode, useEffect, useState } from 'react'
import { reportLoadError } from '../state/loadError.ts'

type Parts = typeof import('./SweepView.tsx')

let loaded: Parts | undefined

async function load(): Promise<Parts> {
  loaded ??= await import('./SweepView.tsx')
  return loaded
}

export function WithSweep({ show }: { show(parts: Parts): ReactNode }) {
  const [parts, setParts] = useState(loaded)
  useEffect(() => void load().then(setParts, reportLoadError), [])
  return parts && show(parts)
}
