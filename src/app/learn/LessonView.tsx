import {
  instantOf,
  isAboutWholeRun,
  type Lesson,
  leadsToQuestion,
  scenarioOfScene,
} from '../../analysis/learn/lesson.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { useKeptState } from '../controls/useReload.ts'
import { Computing } from '../frame/Computing.tsx'
import { useRun } from '../frame/useRuns.ts'
import { teamAddress } from '../share/pageAddress.ts'
import { resumeRuns, runAhead, slowPictureRun, useRunsStopped } from '../state/pictureRuns.ts'
import './lesson.css'
import { lazy, useEffect, useMemo, useRef, useState } from 'react'
import { addressOf, lessons } from '../../analysis/learn/course.ts'
import { stopPresenting, usePresenting, useStepKeys } from '../present/presenting.ts'
import { navigateToCourse, navigateToScenario } from '../state/addressBar.ts'
import { recordProgress } from '../state/course.ts'
import { startPresenting } from '../state/panels.ts'
import { writeQuestion } from '../state/view/question.ts'
import { LessonText } from './LessonText.tsx'
import { LessonTimeline } from './LessonTimeline.tsx'
import { PredictionView, SKIPPED } from './PredictionView.tsx'
import { Stage } from './Stage.tsx'
import { questionOfStep } from './stageView.ts'
import { TaskView } from './TaskView.tsx'
import { useAttempt, useTaskValues, withTaskValues } from './useAttempt.ts'

const LessonSides = lazy(() => import('./LessonSides.tsx'))

type Props = { readonly lesson: Lesson; readonly step: number }

/** A step of a lesson: its text on one side, and its picture on the other. */
export function LessonView({ lesson, step: wanted }: Props) {
  const { steps } = lesson
  const isPresenting = usePresenting()
  const isStopped = useRunsStopped()
  const { run, error } = useRun(scenarioOfScene(steps[wanted].scene))
  // Text and picture change together, when the run of the new step is there.
  const last = useRef(wanted)
  if (run?.scenario === scenarioOfScene(steps[wanted].scene)) last.current = wanted
  const index = last.current
  const step = steps[index]
  const [answers, setAnswers] = useKeptState<{ readonly [step: number]: number }>('predictions', {})
  const [replays, setReplays] = useState(0)
  const main = useRef<HTMLElement>(null)
  const isAsking = steps[wanted].prediction !== undefined && answers[wanted] === undefined
  const following = lessons[lessons.indexOf(lesson) + 1]

  const go = (to: number): void => {
    if (steps[to]) navigateToCourse(addressOf(lesson, to), { isSameLesson: true })
  }
  const answer = (choice: number): void => setAnswers({ ...answers, [wanted]: choice })
  const finish = (): void => navigateToCourse(following ? addressOf(following) : 'learn')
  const next = (): void => (isAsking ? answer(SKIPPED) : wanted + 1 < steps.length ? go(wanted + 1) : finish())
  useStepKeys({ next, back: () => go(wanted - 1) })
  useEffect(() => main.current?.focus({ preventScroll: true }), [])
  useEffect(() => {
    recordProgress(lesson.id, index + 1)
    scrollTo(0, 0)
    const coming = lesson.steps[index + 1]
    return coming && runAhead(scenarioOfScene(coming.scene))
  }, [lesson, index])

  const source = run?.scenario === scenarioOfScene(step.scene) ? { run, moments: step.scene.moments } : undefined
  const values = useTaskValues()
  const attempt = useAttempt(step, source?.run, values)
  const drawn = step.task ? attempt?.run : source?.run
  const shownRun = useMemo(() => {
    const question = questionOfStep(lesson, step)
    return drawn && { ...drawn, question: { ...question, measure: drawn.scenario.measure ?? question.measure } }
  }, [drawn, lesson, step])
  const isAnswered = answers[index] !== undefined
  const before = steps[index - 1]
  const at = source && instantOf(isAnswered ? step.prediction?.showsAt : step.at, source)
  const earlier = isAnswered ? step.at : before?.scene === step.scene ? before.at : '0'
  const openInLab = (): void => {
    if (!shownRun) return
    const view = isAboutWholeRun(step) ? writeQuestion(shownRun) : { tab: 'cluster' as const, playhead: at ?? 0 }
    const label = `Lesson ${lessons.indexOf(lesson) + 1}, step ${index + 1}`
    const scenario = { ...shownRun.scenario, title: lesson.title, view }
    void navigateToScenario(step.sides ? withBothSides(withTaskValues(scenario, values.valid), step.sides) : scenario, {
      wayBack: { page: 'learn', label, address: addressOf(lesson, index) },
    })
  }
  return (
    <main className="lesson" ref={main} tabIndex={-1}>
      <div className="card lesson-panel">
        <h1>
          Lesson {lessons.indexOf(lesson) + 1}: {lesson.title}
        </h1>
        <progress max={steps.length} value={index + 1} aria-label={`Step ${index + 1} of ${steps.length}`} />
        {error && (
          <p className="complaint" role="alert">
            This step could not be run: {error}. Reload the page.
          </p>
        )}
        {isStopped && (
          <p role="alert">
            You stopped the run.{' '}
            <button type="button" className="link" onClick={resumeRuns}>
              Run it again
            </button>
          </p>
        )}
        <div className="lesson-text" aria-live="polite">
          {source && step.text && (
            <p>
              <LessonText text={step.text} source={source} />
            </p>
          )}
          {source && step.prediction && (
            <PredictionView
              key={index}
              prediction={step.prediction}
              source={source}
              chosen={answers[index]}
              onChoose={answer}
            />
          )}
          {source && step.summary && (
            <>
              <h2>To remember</h2>
              <ul>
                {step.summary.map((line) => (
                  <li key={line}>
                    <LessonText text={line} source={source} />
                  </li>
                ))}
              </ul>
            </>
          )}
        </div>
        {attempt && <TaskView attempt={attempt} />}
        <div className="step-buttons">
          <button type="button" aria-disabled={index === 0} onClick={() => go(wanted - 1)}>
            Back
          </button>
          <button type="button" className="primary" onClick={next}>
            {isAsking ? 'Show me' : wanted + 1 < steps.length ? 'Next' : following ? 'Next lesson' : 'Finish'}
          </button>
          <button
            type="button"
            disabled={(step.task ?? step.sides) !== undefined}
            onClick={() => setReplays(replays + 1)}
          >
            Replay
          </button>
          <button type="button" className="last" onClick={isPresenting ? stopPresenting : startPresenting}>
            {isPresenting ? 'Exit' : 'Present'}
          </button>
        </div>
      </div>
      <div className="card lesson-stage">
        {attempt && shownRun && <LessonTimeline run={shownRun} was={attempt.was} grips={attempt.grips} />}
        {step.sides && source && (
          <Lazy>
            <LessonSides run={source.run} sides={step.sides} values={values} />
          </Lazy>
        )}
        {!step.task && !step.sides && source && shownRun && at !== undefined && (
          <Stage
            run={shownRun}
            lesson={lesson}
            step={step}
            from={instantOf(earlier, source)}
            to={at}
            replays={replays}
            hidesAnswer={leadsToQuestion(lesson, step) && !isAnswered}
          />
        )}
        {!isPresenting && (
          <p className="lesson-links">
            <button type="button" className="link" disabled={!shownRun} onClick={openInLab}>
              Open in the lab
            </button>
            <a href={`${teamAddress() ?? ''}#${addressOf(lesson, index)}`}>
              Link to step {index + 1} of {steps.length}
            </a>
          </p>
        )}
      </div>
      <Computing run={slowPictureRun} />
    </main>
  )
}
