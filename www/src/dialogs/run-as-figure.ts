/** Describes the page's run as an embedded figure: the attributes of the element. */
import { addressOf, scenarioAddress } from '../simulation/run-address.ts';
import { pinned, type Embedding } from './embed-codes.ts';
import type { KvraftView } from '../embed/api.ts';
import { heightOf } from '../embed/reserved-height.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { textIn } from '../simulation/scenario.ts';
import { stageOf } from '../slides/step-picture.ts';
import type { Panel } from '../ui/tabs.ts';

/** The published site and its newest release, inserted by the build. Each is empty if it is not known. */
declare const KVRAFT_SITE: string;
declare const KVRAFT_RELEASE: string;

/** The page's run, as its reader sees it. */
export interface SeenRun {
  readonly run: SimulatedRun;
  /** The address of the page for other readers. */
  readonly page: string;
  readonly shows: (panel: Panel) => boolean;
  /** The key that the servers show. */
  readonly key: string | undefined;
}

/** The panels of the page that a figure has as views. */
const VIEWS: readonly (readonly [Panel, KvraftView])[] = [
  ['stores', 'stores'],
  ['logs', 'log'],
  ['inspect', 'inspector'],
  ['space-time', 'spacetime'],
  ['history', 'history'],
  ['console', 'console'],
];

/** The current run as a figure for other pages. */
export function embeddingOf({ run, page, shows, key }: SeenRun, atMoment: boolean): Embedding {
  const { language, story, view, captions } = run;
  // Slides have their own panels, and begin at their first caption.
  const first = captions.isPresented ? captions.list[0] : undefined;
  const views: KvraftView[] = ['ring', ...VIEWS.flatMap(([panel, name]) => (shows(panel) ? name : []))];
  if (0 < view.clients.length) views.push('form');
  const title = story === undefined ? '' : textIn(story.title, language);
  return {
    page,
    folder: pinned(page, KVRAFT_SITE, KVRAFT_RELEASE),
    attributes: [
      ...runAttributes(run),
      ...(first ? [] : [['view', views.join(' ')] as const]),
      ...(key === undefined ? [] : [['watch', key] as const]),
      ...(atMoment && (first?.tick ?? 0) < view.now ? [['at', String(view.now)] as const] : []),
    ],
    title: title === '' ? run.t('title') : title,
    address: first
      ? addressOf(run, page, language, false).replace('?', `?caption=${atMoment ? Math.max(1, captions.index + 1) : 1}&`)
      : addressOf(run, page, language, atMoment),
    height: heightOf(first ? roomFor(run) : views, 'full', 'wide') + FRAME,
  };
}

/** A figure without `view` has the height of the usual views, and adds that of an open server. */
function roomFor({ captions }: SimulatedRun): readonly KvraftView[] {
  return stageOf(captions.list, 'en').panels.includes('server') ? ['ring', 'log', 'server'] : ['ring', 'log'];
}

/** The height of its upper and lower border together, in pixels. */
const FRAME = 2;

function runAttributes(run: SimulatedRun): readonly (readonly [string, string])[] {
  const { origin, start, settings, touched } = run;
  const isScenario = origin.kind === 'file' && (origin.place ?? 'scenario') === 'scenario';
  if (!touched && isScenario && origin.id !== undefined) {
    const seed = origin.reseeded === true ? [['seed', start.seed] as const] : [];
    return [['scenario', origin.id], ...seed];
  }
  const usual = start.clients === CLIENTS && Object.keys(settings).length === 0;
  if (!touched && origin.kind === 'options' && usual) {
    const servers = start.servers === SERVERS ? [] : [['servers', String(start.servers)] as const];
    return [['seed', start.seed], ...servers];
  }
  return [['scenario', scenarioAddress(run, false)]];
}

/** The size of a plain run in a figure. */
const SERVERS = 5;
const CLIENTS = 2;
