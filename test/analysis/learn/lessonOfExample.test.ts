import { expect, test } from 'vitest'
import { documents } from '../../../src/analysis/documents/documents.ts'
import { lessons } from '../../../src/analysis/learn/course.ts'
import { examplesByLesson, lessonOfExample } from '../../../src/analysis/learn/lessonOfExample.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'

test.each(documents)('the example of $number is the first of its group, and links to its lesson', (document) => {
  expect(labOf(document).presetGroups.proposal.ids[0]).toBe(document.example)
  expect(lessonOfExample(document.example, document.number)).toBe(document.lesson)
})

test.each(Object.entries(examplesByLesson))('the lesson %s and its examples exist', (lesson, examples) => {
  expect(lessons.map(({ id }) => id)).toContain(lesson)
  expect(examples.filter((id) => !presetOf(id))).toEqual([])
})
