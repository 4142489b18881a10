import type { Run } from '../../../../analysis/results/run.ts'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { OWN_TIMEOUT, type WorstCaseTerm, worstCaseOf } from '../results/worstCase.ts'

/** Such as `Worst case: max.block.ms=60000 + delivery.timeout.ms=120000, in total 180 s.` */
export default function WorstCase({ run, variant }: { readonly run: Run; readonly variant: number }) {
  const { terms, total, ends, alone, each, needsProducerId } = worstCaseOf(run.scenario, variant)
  const formatTerm = ({ key, value, times }: WorstCaseTerm): string => {
    const factor = times > 1 ? `${formatNumber(times)} × ` : ''
    return key === OWN_TIMEOUT
      ? `${key} of ${formatDuration(value)}`
      : `${factor}${keyFor(run.traces[variant], key)}=${value}`
  }
  const sum = terms.map(formatTerm).join(' + ')
  const subject = run.scenario.world.workload.kind === 'produce' ? 'record' : 'call'
  const sentences = [
    terms.length === 0 && `No setting limits how long a ${subject} can take.`,
    terms.length > 0 && !ends && `The limit for send() is ${sum}. No setting limits the time after that.`,
    terms.length > 0 &&
      ends &&
      `Worst case: ${sum}${total > terms[0].value ? `, in total ${formatDuration(total)}` : ''}.`,
    each && `The limit for each attempt is ${formatTerm(each)}.`,
    needsProducerId && 'No record expires until the producer has its ID.',
    alone && 'A record that is queued behind others can take longer.',
    ends && 'If the client notices a timeout late, the wait is longer.',
  ]
  return <p>{withNonBreakingSpaces(sentences.filter(Boolean).join(' '))}</p>
}
