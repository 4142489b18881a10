import { useRef } from 'react'
import { isEqual } from '../../../../base/core/isEqual.ts'

/**
 * Returns the same object for as long as `value` has the same content. Each report of a review has new objects, mostly
 * with the old content. As dependencies of a hook, they would draw the picture again. `value` must be plain data.
 */
export function useStable<Value>(value: Value): Value {
  const last = useRef(value)
  if (!isEqual(last.current, value)) last.current = value
  return last.current
}
