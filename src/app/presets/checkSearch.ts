import { OnDemand } from '../controls/useOnDemand.ts'
import { pageTools } from '../tools.ts'

/** The search needs this for pasted errors and for the examples of the check. It is loaded with Examples. */
export const checkSearch = new OnDemand(() => pageTools().loadCheckSearch())
