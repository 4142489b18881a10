// What the search of Examples can offer to open in the check.

import { readLog } from '../../diagnose/readLog.ts'

export { examples } from '../examples.ts'

export const findErrorTitle = (text: string): string | undefined => readLog(text).occurrences.at(0)?.message.title
