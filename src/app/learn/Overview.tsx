import { allOf } from '../../base/scenario/labs.ts'
import './overview.css'
import { useEffect, useState } from 'react'
import { addressOf, lessons } from '../../analysis/learn/course.ts'
import type { Lesson } from '../../analysis/learn/lesson.ts'
import type { Timeout } from '../../analysis/learn/overview.ts'
import { areas } from '../../analysis/learn/overview.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import { allPresets } from '../../base/scenario/findPreset.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import { Menu } from '../controls/Menu.tsx'
import { DottedName } from '../controls/RichTextView.tsx'
import { DocumentLinks } from '../documents/DocumentLinks.tsx'
import { stopPresenting } from '../present/presenting.ts'
import { navigateToCourse, navigateToScenario } from '../state/addressBar.ts'
import { progressIn } from '../state/course.ts'
import { reportDrawn } from '../state/run.ts'

const releases = allOf('lab')[0]
  .releases.filter(({ draft }) => !draft)
  .toReversed()
const MAX_PRESETS = 5

/** Each timeout where it applies, the lessons, and the documents. */
export function Overview({ isUnknown }: { readonly isUnknown: boolean }) {
  const [kafka, setKafka] = useState(releases[0].id)
  useEffect(() => {
    stopPresenting()
    reportDrawn()
  }, [])
  return (
    <main className="overview">
      {isUnknown && (
        <p className="notice warn" role="alert">
          This link names a lesson that does not exist. Choose one below.
        </p>
      )}
      <div className="overview-top">
        <h1>Where Kafka’s timeouts apply</h1>
        <label>
          Defaults of{' '}
          <select value={kafka} onChange={({ target }) => setKafka(target.value)}>
            {releases.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </div>
      <div className="overview-picture">
        {areas.map(({ id, title, timeouts }) => (
          <section key={id} className={id} aria-label={title}>
            <h2>{title}</h2>
            {timeouts.map((timeout) => (
              <TimeoutMenu key={timeout.key} timeout={timeout} kafka={kafka} />
            ))}
          </section>
        ))}
      </div>
      <h2>Lessons of about 5 minutes</h2>
      <ol className="overview-lessons">
        {lessons.map((lesson, n) => (
          <LessonLink key={lesson.id} lesson={lesson} number={n + 1} />
        ))}
      </ol>
      <section className="overview-documents">
        <h2>KIPs and tickets, claim by claim</h2>
        <DocumentLinks />
      </section>
    </main>
  )
}

function TimeoutMenu({
  timeout: { key, component, limits },
  kafka,
}: {
  readonly timeout: Timeout
  readonly kafka: string
}) {
  const row = settingOf(kafka, key, component)
  const value = row
    ? formatDuration(Number(row.default))
    : component === 'controller'
      ? 'not simulated'
      : 'does not exist'
  const lesson = lessons.find(({ settings }) => settings.includes(key))
  const ofComponent = allPresets().filter(({ scenario }) => componentOf(scenario.world.workload) === component)
  const about = ofComponent.filter(({ inputs }) => inputs.includes(key))
  const button = (
    <>
      <code>
        <DottedName text={key} />
      </code>{' '}
      <strong className={row ? undefined : 'quiet'}>{value}</strong> <small>{limits}</small>
    </>
  )
  return (
    <Menu label={`${key} ${value} ${limits}`} button={button}>
      {() => (
        <>
          {lesson && (
            <button type="button" onClick={() => navigateToCourse(addressOf(lesson))}>
              Lesson: {lesson.title}
            </button>
          )}
          <hr />
          {(about.length > 0 ? about : ofComponent).slice(0, MAX_PRESETS).map(({ id, title, scenario }) => (
            <button key={id} type="button" onClick={() => void navigateToScenario(scenario)}>
              {title}
            </button>
          ))}
        </>
      )}
    </Menu>
  )
}

function LessonLink({ lesson, number }: { readonly lesson: Lesson; readonly number: number }) {
  const { length } = lesson.steps
  const reached = progressIn(lesson.id)
  const isBegun = reached > 1 && reached < length
  return (
    <li>
      <a className="card" href={`#${addressOf(lesson, isBegun ? reached - 1 : 0)}`}>
        <strong>
          {number}. {lesson.title}
        </strong>
        <small>
          {isBegun ? `Continue at step ${reached} of ${length}` : reached >= length ? '✓ Done' : `${length} steps`}
        </small>
      </a>
    </li>
  )
}
