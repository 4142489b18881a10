import { useLayoutEffect, useState } from 'react'

/**
 * Makes React run the effects of the components that mount with this one before the browser paints them. After a
 * transition or a lazy load it would run them later, and a key or click in between would be lost. Put it in
 * whatever `startTransition` mounts. `Lazy` has one for the contents that it mounts with.
 */
export function EffectsBeforePaint(): null {
  // React runs all pending effects before a render that a layout effect causes.
  const [, setMounted] = useState(false)
  useLayoutEffect(() => setMounted(true), [])
  return null
}
