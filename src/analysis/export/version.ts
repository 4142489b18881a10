import { version as packageVersion } from '../../../package.json'

/** The version of Timeout Lab. */
export const version: string = packageVersion
