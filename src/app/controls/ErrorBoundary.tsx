import { Component, type ReactNode } from 'react'
import { errorMessage } from '../../base/core/errorMessage.ts'

type Props = { readonly children: ReactNode }
type State = { readonly lost?: string }

/** Shows an error and a Reload button in place of children that fail to load or render. */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = {}

  static getDerivedStateFromError(error: unknown): State {
    return { lost: errorMessage(error) }
  }

  override render(): ReactNode {
    const { lost } = this.state
    if (lost === undefined) return this.props.children
    return <LoadError reason={lost} />
  }
}

export function LoadError({ reason }: { readonly reason: string }) {
  return (
    <div className="notice fail" role="alert">
      <LoadErrorText reason={reason} />
    </div>
  )
}

export function LoadErrorText({ reason, children }: { readonly reason: string; readonly children?: ReactNode }) {
  return (
    <p>
      Part of the page could not be loaded: {reason.replace(/\.$/, '')}. {children} A reload keeps your scenario.{' '}
      <button type="button" className="link" onClick={() => location.reload()}>
        Reload
      </button>
    </p>
  )
}
