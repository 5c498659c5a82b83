/** The names of panels that a figure's `view`, a scenario's `panel` and a lesson's `show` share. Pure. */
export const PANELS = ['ring', 'log', 'stores', 'server'] as const;
export type PanelName = (typeof PANELS)[number];

const ALIASES = new Map<string, PanelName>([
  ['cluster', 'ring'],
  ['logs', 'log'],
  ['sessions', 'server'],
]);

/** `log` for `logs`. Any word that is no alias stays as it is. */
export const panelNamed = (word: string): string => ALIASES.get(word) ?? word;
