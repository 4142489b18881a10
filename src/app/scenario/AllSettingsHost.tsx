/** Renders the "All settings" dialog while it is open. */
export const AllSettingsHost = () => null
