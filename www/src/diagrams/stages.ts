/** The views that a figure can show beside the cluster: the logs, the space-time diagram or the history. */
export type Stage = 'logs' | 'space-time' | 'history';

/** Loads the code of a view when it is first shown. */
export async function loadStage(stage: Stage): Promise<void> {
  if (stage === 'space-time') await import('./spacetime.ts');
  if (stage === 'history') await import('./history.ts');
}
