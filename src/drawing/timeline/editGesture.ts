/** A drag or the typing in a field. Its edits form one undo step. A key that is held down on a grip counts as a drag. */
export type Gesture = { readonly kind: 'drag' | 'typing'; readonly id: string }

let drags = 0

/** A drag that differs from all earlier ones. */
export const nextGesture = (): Gesture => ({ kind: 'drag', id: String(++drags) })

export const typingIn = (path: string): Gesture => ({ kind: 'typing', id: path })

/** False if there is no gesture. */
export const isSameGesture = (a: Gesture | undefined, b: Gesture | undefined): boolean =>
  a !== undefined && a.kind === b?.kind && a.id === b.id
