// Vitest runs a setup file again for each test file, but its imports only once.

import './labParts.ts'
import { basename } from 'node:path'
import { expect } from 'vitest'
import { rotateSampleFor } from './sample.ts'

rotateSampleFor(basename(expect.getState().testPath))
