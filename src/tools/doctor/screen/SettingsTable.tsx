import { DottedName } from '../../../app/controls/RichTextView.tsx'
import type { SectionReport } from '../report.ts'
import { LineLink } from './TextBox.tsx'

/** What Kafka does with each setting, and the errors and warnings that it reports. */
export function SettingsTable({ report: { settings, verdict } }: { readonly report: SectionReport }) {
  return (
    <div className="doctor-prose">
      <table className="doctor-settings">
        <thead className="doctor-note">
          <tr>
            <th>Line</th>
            <th>Setting</th>
            <th>Result</th>
          </tr>
        </thead>
        <tbody>
          {settings.map(({ key, status, line, given, used, from, says }) => (
            <tr key={`${key} ${line}`}>
              <td>{line ? <LineLink line={line} /> : <span className="quiet">Not set</span>}</td>
              <th scope="row">
                <code>
                  <DottedName text={given === undefined ? key : `${key}=${given}`} />
                </code>
                {from && (
                  <p className="doctor-note">
                    <DottedName text={line ? `Written as ${from}` : from} />
                  </p>
                )}
                {says && <p className="doctor-note">{says}</p>}
              </th>
              <td className={status === 'rejected' ? 'bad' : undefined}>
                {status === 'adjusted' && used !== undefined ? <strong>adjusted to {used}</strong> : status}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {verdict.rejections.map(({ exception, says }, index) => (
        <p key={index}>
          <strong>{index === 0 ? 'First error' : 'Also'}:</strong> {exception.join(', caused by ')}. {says}
        </p>
      ))}
      {verdict.warns.map(({ says }, index) => (
        <p key={index}>
          <strong>Warning:</strong> {says}
        </p>
      ))}
    </div>
  )
}
