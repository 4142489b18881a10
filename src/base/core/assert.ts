/**
 * Throws an Error with the message if the condition is false. Use it only for bugs, never for invalid input or a
 * simulated failure. The worker catches the error and reports it.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message)
}
