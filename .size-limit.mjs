// Budgets of the built page, gzipped. The first screen is measured as a browser loads it, in test/browser/loading.spec.ts.

import { readdirSync } from 'node:fs'

/** `lab-quorum`, `dialog-Help`: what is loaded when it is opened. */
const parts = new Set(readdirSync('dist/assets').flatMap((file) => /^(?:lab|dialog)-[a-z]+/i.exec(file) ?? []))

export default [
  { name: 'shared script', path: 'dist/assets/index-*.js', limit: '185 kB' },
  { name: 'workers', path: 'dist/assets/{shared-,}worker-*.js', limit: '25 kB' },
  { name: 'styles', path: 'dist/assets/index-*.css', limit: '12 kB' },
  ...[...parts].map((name) => ({
    name,
    path: `dist/assets/${name}-*.js`,
    // The configuration check includes a YAML parser.
    limit: name.startsWith('lab') || name === 'dialog-Doctor' ? '90 kB' : '40 kB',
  })),
].map((budget) => ({ ...budget, gzip: true }))
