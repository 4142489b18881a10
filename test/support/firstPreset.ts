import type { Preset } from '../../src/base/scenario/preset.ts'
import former from '../../src/labs/client/presets/former.json' with { type: 'json' }

/** Revision 1 of the preset that the page opens with: 2.6 against 2.7. Many tests start from it, since it never changes. */
export const firstRevision = former.find(({ id }) => id === 'two-dead-of-three') as unknown as Preset
