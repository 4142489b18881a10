import { allOf } from '../../base/scenario/labs.ts'
import type { Modeled } from '../labPage.ts'

/** The texts of all labs' behavior switches, by name. */
export const allSwitchTexts = (): Modeled['switches'] =>
  Object.assign({}, ...allOf('modeled').map(({ switches }) => switches))
