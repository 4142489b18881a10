// Runs every preset in Node and prints its id and digest to stdout.

import { runScenario } from '../../../analysis/results/runScenario.ts'
import { allPresets } from '../../../base/scenario/findPreset.ts'
import { provideAllLabs } from '../../../labs/headless.ts'
import { digestOf } from './digest.ts'

provideAllLabs()

const digests = allPresets().map(({ id, scenario }) => [id, digestOf(runScenario(scenario).traces)])
process.stdout.write(JSON.stringify(digests))
