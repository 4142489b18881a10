import { useRef } from 'react'
import { useAppState } from '../../state/state.ts'
import type { BarField } from './barFields.ts'

/** Returns a function that keeps each slider in the place that it had in the last render. A new one takes a free place. */
export function useKeptOrder(): (fields: readonly BarField[]) => readonly BarField[] {
  const openings = useAppState((state) => state.openings)
  const last = useRef<{ readonly openings: number; readonly ids: readonly string[] }>(undefined)
  return (fields) => {
    const lastIds = last.current?.openings === openings ? last.current.ids : []
    const places = fields.map((_, place) => fields.find(({ input }) => input.id === lastIds[place]))
    // Two variants can each have a field of the same input.
    const keptFields = places.map((field, place) => (places.indexOf(field) === place ? field : undefined))
    const newFields = fields.filter((field) => !keptFields.includes(field))
    const ordered = keptFields.map((field) => field ?? newFields.splice(0, 1)[0])
    last.current = { openings, ids: ordered.map(({ input }) => input.id) }
    return ordered
  }
}
