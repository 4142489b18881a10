// node scripts/settings.mjs: generates both tables of settings from the recordings of Kafka's ConfigDefs. The first screen
// loads only the small one.

import { writeFileSync } from 'node:fs'
import { allSettings } from './settings/all.mjs'
import { simulatedSettings } from './settings/simulated.mjs'

writeFileSync(new URL('../src/base/kafka/settings/recorded.ts', import.meta.url), simulatedSettings)
writeFileSync(new URL('../src/base/kafka/verdicts/recorded.ts', import.meta.url), allSettings)
