// The values that one of a scenario's `steps` was made with.
//
// They are the link of a whole scenario. The codec is left out, so that the search for links in a pasted text does not find
// it. A step without values shows those of its scenario.

import { type Decoded, decode } from './link.ts'

export const decodeStepValues = (values = ''): Decoded => decode(`c1.${values}`)
