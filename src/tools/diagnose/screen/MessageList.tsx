import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { describeCount } from '../describe.ts'
import type { Match } from '../diagnosis.ts'

/** What each message of a log means, which timer it is about, and who wrote it. */
export function MessageList({ matches }: { readonly matches: readonly Match[] }) {
  return (
    <details className="doctor-fold log-details">
      <summary>{matches.length > 1 ? 'What the messages mean' : 'What the message means'}</summary>
      <ul className="log-meanings">
        {matches.map((match, index) => (
          <li key={`${match.message.id} ${index}`}>
            <h3>{match.message.title}</h3>
            <p>
              {match.message.meaning} <RichTextView richText={match.timer} />
            </p>
            <p className="log-note">
              {match.writer}. {describeCount(match)}.
              {match.message.client === 'java' &&
                ` In the Java source code, the message comes from ${match.message.source}.`}
            </p>
          </li>
        ))}
      </ul>
    </details>
  )
}
