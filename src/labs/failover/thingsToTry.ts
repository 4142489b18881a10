import type { ThingsToTry } from '../../learn/thingToTry.ts'
export const thingsToTry: ThingsToTry = {}
