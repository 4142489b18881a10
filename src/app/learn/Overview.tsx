import { documentOfLesson } from '../../analysis/learn/lessonOfExample.ts'
import './overview.css'
import { useState } from 'react'
import { addressOf, lessons } from '../../analysis/learn/course.ts'
import type { Lesson } from '../../analysis/learn/lesson.ts'
import { DocumentLinks } from '../documents/DocumentLinks.tsx'
import { progressIn } from '../state/course.ts'
import { FigureScreen } from './figure/FigureScreen.tsx'

/** The lessons, the figure that an address names, and the documents. */
export function Overview({ address }: { readonly address: string }) {
  // A link to a figure opens at that figure. A later choice in the figure changes the address too, and scrolls nothing.
  const [opensAtFigure] = useState(address !== 'learn')
  return (
    <main className="overview" tabIndex={-1}>
      <section>
        <h2>Talks</h2>
        <ul className="overview-lessons">
          <li>
            <a className="card" href="#talk/timeouts">
              <strong>Kafka’s timeouts in 20 minutes</strong>
              <small>From the kernel’s limits to what you should set today</small>
            </a>
          </li>
          <li>
            <a className="card" href="#talk">
              <strong>Your talk</strong>
              <small>Collect slides from any screen, and present them</small>
            </a>
          </li>
        </ul>
        <h2>
          Lessons <small>about 5 minutes each</small>
        </h2>
        <ol className="overview-lessons">
          {lessons.map((lesson, n) => (
            <LessonLink key={lesson.id} lesson={lesson} number={n + 1} />
          ))}
        </ol>
      </section>
      <FigureScreen address={address} scrollsIntoView={opensAtFigure} />
      <section>
        <h2>Compare what Kafka’s proposals (KIPs) and tickets say with the simulation</h2>
        <DocumentLinks />
      </section>
    </main>
  )
}

function LessonLink({ lesson, number }: { readonly lesson: Lesson; readonly number: number }) {
  const { length } = lesson.steps
  const reached = progressIn(lesson.id)
  const documentNumber = documentOfLesson(lesson.id)
  const isBegun = reached > 1 && reached < length
  let status = `${length} steps`
  if (isBegun) status = `Continue at step ${reached} of ${length}`
  else if (reached >= length) status = '✓ Done'
  return (
    <li>
      <a className="card" href={`#${addressOf(lesson, isBegun ? reached - 1 : 0)}`}>
        <strong>
          {number}. {lesson.title}
        </strong>
        <small>{documentNumber ? `${documentNumber} · ${status}` : status}</small>
      </a>
    </li>
  )
}
