// Test files share loaded modules. One that is still loading when its file ends would fail in the next file too.

import { afterAll, vi } from 'vitest'

afterAll(() => vi.dynamicImportSettled())
