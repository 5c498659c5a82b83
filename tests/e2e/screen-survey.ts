/** What a reader could press now, and where the picture differs from the run. */
import type { KvraftShare } from '../../www/src/dialogs/share.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';

export interface Control {
  readonly x: number;
  readonly y: number;
  readonly id: string;
  readonly name: string;
  readonly kind: 'text' | 'list' | 'button';
  /** Whether it is in a dialog or a menu, or is one of the main controls. */
  readonly isAbove: boolean;
  readonly isMain: boolean;
}

export interface Survey {
  readonly mode: 'own' | 'beside' | 'lesson' | 'challenge' | 'slide' | 'following' | 'run';
  readonly isPlaying: boolean;
  readonly time: number;
  readonly hash: string;
  /** The number of the slide that is shown. */
  readonly slide: number | undefined;
  /** Whether the run belongs to no scenario, lesson or challenge. */
  readonly isPlain: boolean;
  /** Whether Follow finds a request, and so sends none. */
  readonly hasCall: boolean;
  readonly controls: readonly Control[];
  /** The number of drawn facts that were compared with the run, and those that differ. */
  readonly compared: number;
  readonly differences: readonly string[];
}

/** Runs in the page, so it uses nothing outside itself. */
export function survey(app: KvraftApp): Survey {
  const inside = (root: ParentNode): Element[] =>
    [...root.querySelectorAll('*')].flatMap((each) => [each, ...(each.shadowRoot ? inside(each.shadowRoot) : [])]);
  const ancestors = (node: Element | undefined): Element[] =>
    node
      ? [node, ...ancestors(node.assignedSlot ?? node.parentElement ?? (node.getRootNode() as ShadowRoot).host)]
      : [];
  const topAt = (x: number, y: number, root: DocumentOrShadowRoot = document): Element | undefined => {
    const top = root.elementFromPoint(x, y) ?? undefined;
    return top?.shadowRoot && top.shadowRoot !== root ? topAt(x, y, top.shadowRoot) : top;
  };
  const all = inside(app.renderRoot).filter((each) => each.checkVisibility());
  const has = (selector: string) => all.some((each) => each.matches(selector));

  const PRESSED =
    'button, summary, select, input, textarea, [role=option], [role=slider], [data-server], [data-client], [data-index]';
  const controls = all.flatMap((each): Control[] => {
    if (!each.matches(PRESSED) || each.matches(':disabled, [aria-disabled=true], [type=file]')) return [];
    const box = each.getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    const above = ancestors(topAt(x, y));
    // The explorer starts a long search.
    if (!above.includes(each) || above.some((one) => one.matches('kvraft-explorer'))) return [];
    const id = each.getAttribute('data-testid') ?? '';
    const isText = each.matches('textarea, input:not([type]), [type=text], [type=search], [type=number]');
    return [
      {
        x,
        y,
        id,
        name: (each.ariaLabel ?? each.textContent).replaceAll(/\s+/g, ' ').trim().slice(0, 50),
        kind: isText ? 'text' : each.matches('select') ? 'list' : 'button',
        isAbove: above.some((one) => one.matches(':popover-open, dialog[open], [role=menu]')),
        isMain: each.matches('.primary') || /^(what-if|store-|act-)/.test(id),
      },
    ];
  });

  const modes = {
    own: app.own,
    beside: has('kvraft-beside'),
    lesson: app.guide?.kind === 'lesson',
    challenge: app.guide?.kind === 'challenge',
    slide: has('[data-testid=slide]'),
    following: has('[data-testid=following]'),
    run: true,
  };
  const mode = (Object.keys(modes) as Survey['mode'][]).find((name) => modes[name])!;

  const facts: [what: string, drawn: unknown, real: unknown][] = [];
  const { run } = app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen();
  const isStill = !app.playing && !run.isJumping && !['own', 'beside', 'lesson'].includes(mode);
  const pictures = isStill ? [...app.renderRoot.querySelectorAll('main :is(kvraft-ring, kvraft-logs)')] : [];
  for (const each of pictures.flatMap((picture) => inside(picture.shadowRoot ?? picture))) {
    const { server, log, store, role, status, term } = (each as HTMLElement).dataset;
    if ((server ?? log ?? store) === undefined || !each.checkVisibility()) continue;
    const real = run.engine!.inspect(Number(server ?? log ?? store));
    const name = `S${real.id}`;
    if (role !== undefined) {
      const node = app.view.servers[real.id - 1]!;
      facts.push([name, `${role} ${status} ${term}`, `${node.role} ${node.status} ${node.term}`]);
    }
    // A station may show the middle of a step, before the server has committed or applied the entry.
    if (real.status === 'crashed' || mode === 'following') continue;
    if (log !== undefined) {
      const spoken = /commitIndex (\d+)/.exec(each.querySelector('[role=rowheader]')?.ariaLabel ?? '');
      facts.push([`commitIndex of ${name}`, Number(spoken?.[1] ?? 0), real.commit_index]);
    }
    if (store === undefined) continue;
    const keys = (each.getRootNode() as ShadowRoot).querySelectorAll<HTMLElement>(
      '[data-testid=store-keys] .key button',
    );
    for (const [i, cell] of [...each.querySelectorAll<HTMLElement>('.key')].entries()) {
      const key = keys[i]!.title;
      const value = real.store.find((pair) => pair.key === key)?.value;
      if (value === undefined || value.length < 200)
        facts.push([`${key} on ${name}`, cell.title, value ?? run.t('stores.missing')]);
    }
  }
  const differences = facts
    .filter(([, drawn, real]) => drawn !== real)
    .map(([what, drawn, real]) => `${what} is drawn as ${String(drawn)}, and is ${String(real)}`);
  return {
    mode,
    isPlaying: app.playing,
    time: app.time,
    hash: app.hash,
    slide: mode === 'slide' ? run.captions.index + 1 : undefined,
    isPlain: run.title === '' && run.guide === undefined && run.lesson === undefined,
    hasCall: mode !== 'own' && run.callToFollow() !== undefined,
    controls,
    compared: facts.length,
    differences,
  };
}
