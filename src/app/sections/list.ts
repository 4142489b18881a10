// The sections below the timeline, and the entries for them in the menu and the search.

import type { PageSection } from '../labPage.ts'
import { navigateToTalk } from '../state/addressBar.ts'
import { openModeledDialog } from '../state/modeledDialog.ts'
import { openDialog, showSection, showStateMachines, usePanels } from '../state/panels.ts'
import { showTab } from '../state/showTab.ts'
import { showPicture } from '../state/view/view.ts'

type Destination = Pick<PageSection, 'title' | 'keywords'> & { readonly open: () => void }

/** What has no other place on the page. */
export const menuDestinations: readonly Destination[] = [
  { title: 'Your talk', keywords: 'present slides steps teach class projector', open: () => void navigateToTalk() },
  {
    title: 'What is modeled',
    keywords: 'modelled simplified left out recordings sources',
    open: () => openModeledDialog(),
  },
  { title: 'Help and keys', keywords: 'keyboard shortcuts touch colors legend', open: () => openDialog('help') },
]

/** Everything in a lab that is closed at first. */
export const destinationsOf = (own: readonly PageSection[]): readonly Destination[] => [
  ...own.map(({ id, title, keywords }) => ({ title, keywords, open: () => showSection(id) })),
  {
    title: 'All settings',
    keywords: 'configuration behavior switches cluster network advice',
    open: () => usePanels.setState({ hasSettings: true }),
  },
  ...menuDestinations,
]

/** Only the search needs these, because they are in view. */
export const visibleDestinations: readonly Destination[] = [
  {
    title: 'Results',
    keywords: 'table outcomes difference variant measures random seeds spread range worst case',
    open: () => showTab('results'),
  },
  { title: 'Cluster', keywords: 'running timers deadline nodes messages', open: showCluster },
  { title: 'State machine', keywords: 'states transitions diagram automaton', open: showStateMachine },
]

function showCluster(): void {
  showPicture('cluster')
  // The lab is rendered first.
  setTimeout(() => document.getElementById('tab-cluster')?.focus())
}

function showStateMachine(): void {
  showPicture('timeline')
  // The lab is rendered first.
  setTimeout(showStateMachines)
}
