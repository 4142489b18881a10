import { setAppState } from './state.ts'

export const refuseFile = (what: string, hint: string): void =>
  setAppState({ notice: { kind: 'file', opened: false, problems: [{ path: '', what, hint }] } })
