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
      <p>
        Part of the page could not be loaded: {reason}. Your scenario is saved in the URL.{' '}
        <button type="button" className="link" onClick={() => location.reload()}>
          Reload
        </button>
      </p>
    </div>
  )
}
