import { setSetting } from '../../src/base/scenario/edit/edit.ts'

export const applyFix = (scenario, variant, fix) =>
  fix.reduce((before, { key, value }) => setSetting(before, variant, key, value), scenario)

export const formatFix = (fix) => fix.map(({ key, value }) => `${key}=${value}`).join(' ')
