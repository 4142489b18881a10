// All timers of a section: a figure of Learn with its values, or a list of the values where no figure can run.

import { lazy, type ReactNode, useMemo, useState } from 'react'
import { componentNames } from '../../../../analysis/configFiles/componentNames.ts'
import { Lazy } from '../../../../app/controls/Lazy.tsx'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import { formatLimit } from '../../bars/parts.ts'
import type { Bar, BarGroup, Report, SectionReport } from '../../report.ts'
import { timerFiguresOf } from '../../timerFigures.ts'
import './allTimers.css'

const FileFigure = lazy(() => import('./FileFigure.tsx'))

export function AllTimers({ shown, report }: { readonly shown: SectionReport; readonly report: Report }) {
  const figures = useMemo(() => timerFiguresOf(shown, report), [shown, report])
  const { section, bars, settings } = shown
  if (figures.length > 0)
    return figures.map((each) => (
      <Fold key={each.subject} title={`All timers of this ${each.subject}`}>
        <Lazy fallback={<p className="quiet">Loading…</p>}>
          <FileFigure key={JSON.stringify([each.figure.releases, each.figure.given])} {...each} />
        </Lazy>
      </Fold>
    ))
  // A topic has no timers. "What Kafka uses" lists its values.
  if (bars.length === 0) return null
  return (
    <details className="doctor-fold">
      <summary>All timers of this {componentNames[section.component]}</summary>
      <div className="doctor-prose">
        {bars.map((group) => (
          <TimerValues key={group.title} {...{ group, settings }} />
        ))}
      </div>
    </details>
  )
}

/** Its contents are mounted when it first opens. */
function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [wasOpened, setOpened] = useState(false)
  return (
    <details className="doctor-fold all-timers" onToggle={() => setOpened(true)}>
      <summary>{title}</summary>
      {wasOpened && <div>{children}</div>}
    </details>
  )
}

const flattened = (bars: readonly Bar[]): Bar[] => bars.flatMap((bar) => [bar, ...flattened(bar.inside)])

function TimerValues({ group, settings }: Pick<SectionReport, 'settings'> & { readonly group: BarGroup }) {
  const originOf = ({ key, origin }: Bar): string => {
    const line = settings.find((setting) => setting.key === key)?.line
    return origin === 'file' && line ? `line ${line}` : origin
  }
  return (
    <table className="doctor-settings timer-values">
      <caption>
        <strong>{group.title}</strong> {group.worstCase}
      </caption>
      <tbody>
        {flattened(group.bars).map((bar, index) => (
          <tr key={index}>
            <th scope="row">
              {bar.key ? (
                <code>
                  <DottedName text={bar.key} />
                </code>
              ) : (
                bar.label
              )}
              {bar.conflict && <p className="bad">{bar.conflict}</p>}
            </th>
            <td>{bar.ms === undefined ? 'no limit' : formatLimit(bar.ms)}</td>
            <td className="quiet">{originOf(bar)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
