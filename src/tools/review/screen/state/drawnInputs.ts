import { create } from 'zustand'

/** The ids of the inputs whose timers the picture of the selected failure has. "Try another setting" lists them first. */
export const useDrawnInputs = create<{ readonly ids: readonly string[] }>()(() => ({ ids: [] }))
