// The ids of the elements in an exported HTML file. Files that people keep depend on the first two.

export const SCENARIO_ID = 'saved-scenario'
export const TALK_ID = 'saved-talk'
export const APPLICATION_ID = 'saved-application'
/** A finished document. The page then starts only when one of its links is followed. */
export const DOCUMENT_ID = 'saved-document'
