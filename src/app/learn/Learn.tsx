import { placeOf } from '../../analysis/learn/course.ts'
import { LessonView } from './LessonView.tsx'
import { Overview } from './Overview.tsx'

/** The list of lessons with the figures, or a step of a lesson. */
export default function Learn({ address }: { readonly address: string }) {
  const place = placeOf(address)
  return place ? <LessonView key={place.lesson.id} {...place} /> : <Overview address={address} />
}
