import { slowLabRun } from '../state/run.ts'
import { HeadlineView } from './HeadlineView.tsx'
import { useHeadline } from './useHeadline.ts'

/** The headline of the page's run. */
export function RunHeadline() {
  const headline = useHeadline()
  const isRunning = slowLabRun.useStatus((status) => !headline && status.isRunning)
  return <HeadlineView sentence={headline?.sentence ?? [isRunning ? 'Computing…' : 'No result']} />
}
