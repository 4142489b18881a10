// The Export menu of a lesson that is presented. It draws the steps as the slides of a talk.

import { instantOf, type Lesson, scenarioOfScene } from '../../analysis/learn/lesson.ts'
import { type ShownStep, slideOfLessonStep } from '../../analysis/talk/lessonSlide.ts'
import type { RunSlide } from '../../analysis/talk/runSlide.ts'
import type { TextSlide } from '../../base/talk/talk.ts'
import { questionOfStep, viewOfStep } from '../learn/stageView.ts'
import { ExportMenu, type SlideActions } from '../present/ExportMenu.tsx'
import { addSlides } from './addSlides.ts'
import { toTalkSlide } from './shownSlide.ts'
import { drawSlide, drawSlides, runForPicture, withStage } from './slideImages.ts'

export default function LessonExport({ shown }: { readonly shown: ShownStep }) {
  const { lesson, step } = shown
  const actions: SlideActions = {
    title: lesson.title,
    drawCurrent: (options) => withStage((stage) => drawSlide(stage, slideOfLessonStep(shown), options)),
    drawAll: (options) => withStage(async (stage) => drawSlides(stage, await listSlides(lesson), options)),
    addAll: async () => addSlides((await listSlides(lesson)).map(toTalkSlide), lesson.title),
  }
  return <ExportMenu index={lesson.steps.indexOf(step)} actions={actions} />
}

/** A question has a second slide with its answer. */
async function listSlides(lesson: Lesson): Promise<(RunSlide | TextSlide)[]> {
  const slides: (RunSlide | TextSlide)[] = []
  for (const step of lesson.steps) {
    const run = await runForPicture(scenarioOfScene(step.scene))
    const source = { run, moments: step.scene.moments }
    const drawnRun = { ...run, question: questionOfStep(lesson, step) }
    for (const isAnswered of step.prediction ? [false, true] : [false]) {
      const view = viewOfStep(step, drawnRun, instantOf(isAnswered ? step.prediction?.showsAt : step.at, source))
      slides.push(slideOfLessonStep({ lesson, step, source, view, isAnswered }))
    }
  }
  return slides
}
