// Setup for panel tests: DOM matchers, cleanup after each test, and a timeout long enough for lazy imports on a busy
// machine.

import { checkSearch } from '../../src/app/presets/checkSearch.ts'
import { runPictures } from '../../src/app/timeline/Timelines.tsx'
import { loadAll } from '../../src/base/scenario/labs.ts'
import { provideToolsToPage } from '../../src/tools/forPage.ts'
import '@testing-library/jest-dom/vitest'
import { cleanup, configure } from '@testing-library/react'
import { afterEach } from 'vitest'
import { cacheComputedStyles } from './computedStyle.ts'

provideToolsToPage()
await Promise.all([loadAll('modeled'), runPictures.load(), checkSearch.load()])

cacheComputedStyles()
// React captures a stack for each element, and Vitest makes it 100 frames long.
Error.stackTraceLimit = 15

configure({ asyncUtilTimeout: 15_000 })

afterEach(cleanup)

// jsdom has the dialog element, but not the methods that open it.
HTMLDialogElement.prototype.showModal = function () {
  this.open = true
}
HTMLDialogElement.prototype.close = function () {
  this.open = false
}

// jsdom hides a popover, and has no method that shows it.
HTMLElement.prototype.showPopover = function () {
  this.removeAttribute('popover')
}

// Nothing is ever resized in jsdom.
globalThis.ResizeObserver = class {
  observe() {}
  unobserve() {}
  disconnect() {}
}
