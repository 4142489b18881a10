// Separate from state.ts, because the first screen needs only this.

/** Added to a cursor that stands still, so that a message of 1 ms is drawn halfway. */
export const STILL_CURSOR_OFFSET_MS = 0.5
