// Shows one step of a lesson, with its text on one side and its picture on the other.
//
// Each step has a scene, which is a scenario that the page runs. The numbers in the text come from that run. Most steps
// play the run up to a moment, such as the expiry of a timeout. A step can also ask the learner for a prediction before it
// plays on, set a task with fields to change, or let the learner choose a timeout between its two `sides`.
//
// A step shows one of three pictures: `LessonTimeline` for a task, `LessonSides` for choosing a timeout that is neither
// too short nor too long, or else the `Stage`, which plays the run.

import { lazy, useEffect, useMemo, useRef, useState } from 'react'
import { addressOf, lessons } from '../../analysis/learn/course.ts'
import {
  instantOf,
  type Lesson,
  type LessonStep,
  leadsToQuestion,
  scenarioOfScene,
} from '../../analysis/learn/lesson.ts'
import type { ValueSource } from '../../analysis/results/values.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import { CopyButton } from '../controls/CopyButton.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { useKeptState } from '../controls/useReload.ts'
import { Computing } from '../frame/Computing.tsx'
import { useRun } from '../frame/useRuns.ts'
import { urlOf } from '../share/link.ts'
import { resumeRuns, runAhead, slowPictureRun, useRunsStopped } from '../state/pictureRuns.ts'
import { startPresenting, stopPresenting } from '../state/presentation.ts'
import './lesson.css'
import { usePresenting, useStepKeys } from '../present/presenting.ts'
import { navigateToCourse, navigateToScenario } from '../state/addressBar.ts'
import { recordProgress } from '../state/course.ts'
import { AddToTalk, withTalk } from '../talk/AddToTalk.tsx'
import { LessonText } from './LessonText.tsx'
import { LessonTimeline } from './LessonTimeline.tsx'
import { PredictionView, SKIPPED } from './PredictionView.tsx'
import { Stage } from './Stage.tsx'
import { questionOfStep, viewOfStep } from './stageView.ts'
import { TaskView } from './TaskView.tsx'
import { useAttempt, useTaskValues, withTaskValues } from './useAttempt.ts'

const LessonExport = lazy(() => import('../talk/LessonExport.tsx'))
const LessonSides = lazy(() => import('./LessonSides.tsx'))

/** `step` is the index of the step that the page's address names. */
type Props = { readonly lesson: Lesson; readonly step: number }

/** The index of the choice that the learner has made for each prediction, by the index of its step. */
type Answers = { readonly [step: number]: number }

export function LessonView({ lesson, step: wantedIndex }: Props) {
  const { steps } = lesson
  const lessonNumber = lessons.indexOf(lesson) + 1
  const isPresenting = usePresenting()
  const isStopped = useRunsStopped()

  // Text and picture change together. So the previous step stays until the run of the wanted one has arrived.
  const wantedScenario = scenarioOfScene(steps[wantedIndex].scene)
  const { run, error } = useRun(wantedScenario)
  const lastReadyIndex = useRef(wantedIndex)
  if (run?.scenario === wantedScenario) lastReadyIndex.current = wantedIndex
  const index = lastReadyIndex.current
  const step = steps[index]

  // The answers last over a reload.
  const [answers, setAnswers] = useKeptState<Answers>('predictions', {})
  const [replayCount, setReplayCount] = useState(0)
  const mainRef = useRef<HTMLElement>(null)

  // The buttons and keys start from the wanted step, so that they also work while its run is on its way.
  const isAsking = steps[wantedIndex].prediction !== undefined && answers[wantedIndex] === undefined
  const hasNextStep = wantedIndex + 1 < steps.length
  const nextLesson = lessons.at(lessons.indexOf(lesson) + 1)
  const recordAnswer = (choice: number): void => setAnswers({ ...answers, [wantedIndex]: choice })
  const goBack = (): void => goToStep(lesson, wantedIndex - 1)
  function goOn(): void {
    if (isAsking) recordAnswer(SKIPPED)
    else if (hasNextStep) goToStep(lesson, wantedIndex + 1)
    else navigateToCourse(nextLesson ? addressOf(nextLesson) : 'learn')
  }
  function labelNextButton(): string {
    if (isAsking) return 'Show me'
    if (hasNextStep) return 'Next'
    return nextLesson ? 'Next lesson' : 'Finish'
  }
  useStepKeys({ next: goOn, back: goBack })
  useEffect(() => mainRef.current?.focus({ preventScroll: true }), [])
  useEffect(() => enterStep(lesson, index), [lesson, index])

  // The source supplies the numbers of the text and the instants of the picture. It is undefined until the run is there.
  const source = run?.scenario === scenarioOfScene(step.scene) ? { run, moments: step.scene.moments } : undefined
  const taskValues = useTaskValues()
  // An attempt is the state of a task: what the learner has typed, and the run with those values. Other steps have
  // none.
  const attempt = useAttempt(step, source?.run, taskValues)
  const runOfStep = step.task ? attempt?.run : source?.run
  // A run's `question` says which measure and which timers its picture draws.
  const drawnRun = useMemo(() => {
    const question = questionOfStep(lesson, step)
    if (!runOfStep) return undefined
    const measure = runOfStep.scenario.measure ?? question.measure
    return { ...runOfStep, question: { ...question, measure } }
  }, [runOfStep, lesson, step])

  const isAnswered = answers[index] !== undefined
  const { startMoment, endMoment } = findMomentsToPlay(lesson, index, isAnswered)
  const endAt = source && instantOf(endMoment, source)
  const playsRun = !step.task && !step.sides

  const slide = source && drawnRun && { lesson, step, source, isAnswered, view: viewOfStep(step, drawnRun, endAt) }
  const addToTalk = (): void => slide && withTalk(({ addLessonStep }) => addLessonStep(slide))

  function openInLab(): void {
    if (!drawnRun) return
    const scenario = { ...drawnRun.scenario, title: lesson.title, view: viewOfStep(step, drawnRun, endAt) }
    const opened = step.sides ? withBothSides(withTaskValues(scenario, taskValues.valid), step.sides) : scenario
    const label = `Lesson ${lessonNumber}, step ${index + 1}`
    void navigateToScenario(opened, { wayBack: { page: 'learn', label, address: addressOf(lesson, index) } })
  }

  return (
    <main className="lesson" ref={mainRef} tabIndex={-1}>
      <div className="card lesson-panel">
        <h1>
          Lesson {lessonNumber}: {lesson.title}
        </h1>
        <progress max={steps.length} value={index + 1} aria-label={`Step ${index + 1} of ${steps.length}`} />
        {error && (
          <p className="complaint" role="alert">
            This step could not be run: {error}. Reload the page.
          </p>
        )}
        {isStopped && <StoppedNotice />}
        <div className="lesson-text" aria-live="polite">
          {source && (
            <StepText step={step} index={index} source={source} answer={answers[index]} onAnswer={recordAnswer} />
          )}
        </div>
        {attempt && <TaskView attempt={attempt} />}
        <div className="step-buttons">
          <button type="button" aria-disabled={index === 0} onClick={goBack}>
            Back
          </button>
          <button type="button" className="primary" onClick={goOn}>
            {labelNextButton()}
          </button>
          <button type="button" disabled={!playsRun} onClick={() => setReplayCount(replayCount + 1)}>
            Replay
          </button>
          <span className="last" />
          {isPresenting && <AddToTalk add={addToTalk} />}
          {isPresenting && slide && (
            <Lazy>
              <LessonExport shown={slide} />
            </Lazy>
          )}
          <button type="button" onClick={isPresenting ? stopPresenting : startPresenting}>
            {isPresenting ? 'Exit' : 'Present'}
          </button>
        </div>
      </div>
      <div className="card lesson-stage">
        {attempt && drawnRun && <LessonTimeline run={drawnRun} was={attempt.was} grips={attempt.grips} />}
        {step.sides && source && (
          <Lazy>
            <LessonSides run={source.run} sides={step.sides} values={taskValues} />
          </Lazy>
        )}
        {playsRun && source && drawnRun && endAt !== undefined && (
          <Stage
            run={drawnRun}
            lesson={lesson}
            step={step}
            from={instantOf(startMoment, source)}
            to={endAt}
            replays={replayCount}
            hidesAnswer={leadsToQuestion(lesson, step) && !isAnswered}
          />
        )}
        {!isPresenting && (
          <p className="lesson-links">
            <button type="button" className="link" disabled={!drawnRun} onClick={openInLab}>
              Open in the lab
            </button>
            <AddToTalk add={addToTalk} className="link" />
            <CopyButton
              label={`Copy the link to step ${index + 1} of ${steps.length}`}
              text={() => urlOf(addressOf(lesson, index))}
            />
          </p>
        )}
      </div>
      <Computing run={slowPictureRun} />
    </main>
  )
}

function goToStep(lesson: Lesson, index: number): void {
  if (lesson.steps[index]) navigateToCourse(addressOf(lesson, index), 'replaced')
}

/** Records the progress, scrolls to the top, and runs the next step's scene in advance. Returns the cleanup of that run. */
function enterStep(lesson: Lesson, index: number): (() => void) | undefined {
  recordProgress(lesson.id, index + 1)
  scrollTo(0, 0)
  const nextStep = lesson.steps.at(index + 1)
  return nextStep && runAhead(scenarioOfScene(nextStep.scene))
}

/** Returns from where to where a step plays its run. A moment is an expression for `instantOf`, or undefined for the run's end. */
function findMomentsToPlay(
  { steps }: Lesson,
  index: number,
  isAnswered: boolean,
): { startMoment: string | undefined; endMoment: string | undefined } {
  const step = steps[index]
  // After a prediction, the run goes on from the question to its answer.
  if (isAnswered) return { startMoment: step.at, endMoment: step.prediction?.showsAt }
  // A step with the same scene goes on from where the one before has stopped. A new scene starts at 0.
  const previousStep = steps[index - 1]
  const continuesScene = previousStep?.scene === step.scene
  return { startMoment: continuesScene ? previousStep.at : '0', endMoment: step.at }
}

type StepTextProps = {
  readonly step: LessonStep
  readonly index: number
  readonly source: ValueSource
  /** The learner's choice in the step's prediction, if there is one. */
  readonly answer: number | undefined
  onAnswer(choice: number): void
}

/** Renders those of a step's text, prediction and summary that it has. */
function StepText({ step, index, source, answer, onAnswer }: StepTextProps) {
  const { text, prediction, summary } = step
  return (
    <>
      {text && (
        <p>
          <LessonText text={text} source={source} />
        </p>
      )}
      {prediction && (
        <PredictionView key={index} prediction={prediction} source={source} chosen={answer} onChoose={onAnswer} />
      )}
      {summary && (
        <>
          <h2>To remember</h2>
          <ul>
            {summary.map((line) => (
              <li key={line}>
                <LessonText text={line} source={source} />
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  )
}

function StoppedNotice() {
  return (
    <p role="alert">
      You stopped the run.{' '}
      <button type="button" className="link" onClick={resumeRuns}>
        Run it again
      </button>
    </p>
  )
}
