/** Opens a guide: a lesson or a challenge. Each is fetched on demand. */
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { ChallengeSession } from './challenge-session.ts';
import type { LessonSession } from './lesson-session.ts';
import type { Language } from '../i18n/language.ts';

export type Guide = LessonSession | ChallengeSession;

/** Opens a guide, and loads the element that shows it. Throws a `LabError` if there is none with this name. */
export async function openGuide(
  run: SimulatedRun,
  place: Guide['kind'],
  id: string,
  language: Language,
  left?: LessonSession,
): Promise<Guide> {
  if (place === 'lesson') {
    const [{ openLesson }] = await Promise.all([
      import('./lesson-session.ts'),
      import('./lesson-panel.ts'),
    ]);
    return openLesson(run, id, language, left);
  }
  const session = await attachChallenge(run, id);
  session.begin(false);
  return session;
}

/** Fetches a challenge, but leaves the run as it is. */
export async function attachChallenge(run: SimulatedRun, id: string): Promise<ChallengeSession> {
  const [{ loadChallenge }] = await Promise.all([
    import('./challenge-session.ts'),
    import('./challenge-panel.ts'),
  ]);
  return loadChallenge(run, id);
}
