// Vitest runs a setup file again for each test file, but its imports only once.

import './labParts.ts'
