import type { CSSProperties, ReactNode, Ref } from 'react'
import type { Headline, HeadlineLink } from '../../analysis/results/result.ts'
import { joinWords } from '../../base/core/wording.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'

type Piece = Headline['sentence'][number]
type Action = HeadlineLink['action']

type Props = Headline & {
  /** Without it, the words of a link are plain text. */
  readonly onFollow?: ((action: Action) => void) | undefined
  readonly ref?: Ref<HTMLHeadingElement>
}

export function HeadlineView({ sentence, linkedWords = [], onFollow, ref }: Props) {
  const content: ReactNode[] = []
  let next = 0
  for (const { from, to, action } of onFollow ? linkedWords : []) {
    content.push(
      <Pieces key={next} pieces={sentence.slice(next, from)} />,
      <LinkedWords key={from} pieces={sentence.slice(from, to)} action={action} onClick={() => onFollow?.(action)} />,
    )
    next = to
  }
  return (
    <h1 ref={ref} style={{ '--characters': joinWords(sentence).length } as CSSProperties}>
      {content}
      <Pieces pieces={sentence.slice(next)} />
    </h1>
  )
}

const Pieces = ({ pieces }: { readonly pieces: readonly Piece[] }) =>
  pieces.map((piece, index) =>
    typeof piece === 'string' ? (
      <PlainPart key={index} text={piece} />
    ) : (
      <em key={index} className={`tone-${piece.tone}`}>
        {withNonBreakingSpaces(piece.text)}
      </em>
    ),
  )

type LinkProps = { readonly pieces: readonly Piece[]; readonly action: Action; onClick(): void }

/** A button cannot wrap with its line, so it holds only the first highlight. Its label makes the other words clickable too. */
function LinkedWords({ pieces, action, onClick }: LinkProps) {
  const at = pieces.findIndex((piece) => typeof piece !== 'string')
  return (
    <label className="headline-link" title={describeAction(action)}>
      <Pieces pieces={pieces.slice(0, at)} />
      <button type="button" title={describeAction(action)} onClick={onClick}>
        <Pieces pieces={[pieces[at]]} />
      </button>
      <Pieces pieces={pieces.slice(at + 1)} />
    </label>
  )
}

function describeAction(action: Action): string {
  if (action.kind === 'measure') return 'Show this in the picture'
  return action.isUsual ? 'Show a usual run' : 'Show such a run'
}

/** Keeps a release name, such as "Kafka 2.7", on one line. */
const PlainPart = ({ text }: { readonly text: string }) =>
  withNonBreakingSpaces(text)
    .split(/(Kafka \d\S*)/)
    .map((piece, index) => (index % 2 === 0 ? piece : <span key={index}>{piece}</span>))
