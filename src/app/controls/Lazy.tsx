import { type ReactNode, Suspense } from 'react'
import { EffectsBeforePaint } from './EffectsBeforePaint.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'

/** Wraps a lazily loaded component. Shows an error if its script cannot be fetched. */
export const Lazy = ({ children, fallback }: { readonly children: ReactNode; readonly fallback?: ReactNode }) => (
  <ErrorBoundary>
    <Suspense fallback={fallback}>
      {children}
      <EffectsBeforePaint />
    </Suspense>
  </ErrorBoundary>
)
