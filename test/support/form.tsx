import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import { Suspense, useEffect } from 'react'
import { drawerInputsOf } from '../../src/app/scenario/drawer/groups.ts'
import SettingsForm from '../../src/app/scenario/drawer/SettingsForm.tsx'
import { splitInput } from '../../src/app/scenario/inputs/shownInputs.ts'
import { labs } from './labs.ts'
import { currentScenario, openLab } from './page.ts'

export function openGroups(): void {
  for (const group of document.querySelectorAll<HTMLDetailsElement>('.setting-group')) group.open = true
}

/** The contents of the drawer, with all groups open. */
export function CompleteForm() {
  useEffect(openGroups)
  return <SettingsForm />
}

/** Renders the lazy form parts of these labs once, so that they render synchronously afterwards. */
export async function loadFormsOf(...names: string[]): Promise<void> {
  for (const { presets } of labs.filter(({ name }) => names.includes(name))) {
    openLab(presets[0].scenario)
    await act(async () =>
      render(
        <Suspense>
          <CompleteForm />
        </Suspense>,
      ),
    )
    await screen.findByLabelText('Title')
    const fault = document.querySelector('[aria-label=Faults] .fault-name')
    if (fault) {
      fireEvent.click(fault)
      await screen.findByText('Duplicate this fault')
    }
    cleanup()
  }
}

export const loadForms = () => loadFormsOf(...labs.map(({ name }) => name))

/** The row of the input with this id or key in the drawer. */
export const settingRow = (id: string) => document.querySelector<HTMLElement>(`.setting[data-input="${id}"]`)

/** Opens the details of an input, and returns the queries of its row. */
export function openDetails(id: string) {
  const closed = settingRow(id).querySelector('.setting-name[aria-expanded=false]')
  if (closed) fireEvent.click(closed)
  return within(settingRow(id))
}

/** The first field of an input. With the index of a variant, a field for only that one, which is split off if needed. */
export function settingField(id: string, variant?: number): HTMLInputElement {
  const find = () =>
    [...settingRow(id).querySelectorAll<HTMLElement>('[data-paths]')].find(
      ({ dataset }) => variant === undefined || dataset.paths.includes(`variants.${variant}.`),
    )
  // A row in Compare does the same.
  if (variant !== undefined && find().dataset.paths.includes(' '))
    act(() => splitInput(drawerInputsOf(currentScenario()).find((input) => input.id === id)))
  return find().querySelector('input, select')
}

/** Replaces the text of a field and confirms it, so that it applies without a pause. */
export function enter(field: Element, value: string): void {
  fireEvent.change(field, { target: { value } })
  if (field instanceof HTMLTextAreaElement) fireEvent.blur(field)
  else if (field.matches('.number')) fireEvent.keyDown(field, { key: 'Enter' })
}
