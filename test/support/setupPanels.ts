// Setup for panel tests: DOM matchers, cleanup after each test, and a timeout long enough for lazy imports on a busy
// machine.

import '@testing-library/jest-dom/vitest'
import { cleanup, configure } from '@testing-library/react'
import { afterEach } from 'vitest'

configure({ asyncUtilTimeout: 15_000 })

afterEach(cleanup)
