// The ids of the elements in an exported HTML file. Files that people keep depend on the first.

export const SCENARIO_ID = 'saved-scenario'
export const APPLICATION_ID = 'saved-application'
