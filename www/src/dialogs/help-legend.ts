/** The signs of the ring for the help sheet. */
import { css, html, type TemplateResult } from 'lit';
import { sampleMessage as message } from '../cluster/sample.ts';
import { serverNode } from '../cluster/server-node.ts';
import { bridgeLine } from '../cluster/bridges.ts';
import { cutLine, wallLine } from '../cluster/wall-lines.ts';
import { EMPTY_VIEW, PLAIN_SERVER, type ServerNode } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import type { ReferenceKey } from '../simulation/command-reference.ts';

const styles = css`
  kvraft-sample {
    --paper: var(--raised);
    width: 5.25rem;
    aspect-ratio: 3;
  }
  kvraft-sample.server {
    aspect-ratio: 3 / 2;
  }
`;

/** Servers of this size show no words. */
const wordless: Translate = Object.assign(() => '', { language: 'en' as const });

function server(facts: Partial<ServerNode>): TemplateResult {
  const servers = [1, 2, 3].map((id) => ({ ...PLAIN_SERVER, id, term: 1 }));
  const node = { ...PLAIN_SERVER, id: 1, term: 1, ...facts };
  const place = { id: 1, x: 0, y: 0, radius: 19, angle: 0 };
  const drawing = serverNode(node, place, { ...EMPTY_VIEW, servers }, { timer: 0.7 }, wordless);
  return html`<kvraft-sample
    class="server"
    box="-52 -39 105 70"
    .drawing=${drawing}
  ></kvraft-sample>`;
}

function row(...drawing: readonly unknown[]): TemplateResult {
  return html`<kvraft-sample box="-48 -16 96 32" .drawing=${drawing}></kvraft-sample>`;
}

function signs(): readonly (readonly [TemplateResult, ReferenceKey])[] {
  const entries = { kind: 'entries', count: 2 } as const;
  const at = (x: number, y = 0) => ({ x, y });
  const wall = wallLine({ from: at(-38, -10), bend: at(-28), to: at(-38, 10) }, 3);
  const cut = cutLine({ start: at(-14), middle: at(10), end: at(44), both: false });
  return [
    [server({ role: 'leader' }), 'sign.leader'],
    [server({ role: 'candidate', votes: 1 }), 'sign.candidate'],
    [server({}), 'sign.follower'],
    [server({ status: 'crashed' }), 'sign.crashed'],
    [server({ status: 'paused' }), 'sign.paused'],
    [row(message(entries, -20, '', 'x=1'), message(entries, 28)), 'sign.entries'],
    [row(message(entries, -20, 'safe', 'x=1'), message(entries, 28, 'safe')), 'sign.committed'],
    [row(message({ kind: 'vote-request', pre: false })), 'sign.request'],
    [
      row(message({ kind: 'vote-reply', yes: true, pre: false }, -16), message({ kind: 'ack', yes: false }, 16)),
      'sign.reply',
    ],
    [row(message({ kind: 'heartbeat' }, -16), message({ kind: 'echo' }, 16)), 'sign.heartbeat'],
    [row(message({ kind: 'snapshot' }, -20), message({ kind: 'snapshot-ack' }, 20)), 'sign.snapshot'],
    [row(message({ kind: 'stand-now' })), 'sign.timeout-now'],
    [row(message({ kind: 'read' }, -16), message({ kind: 'read-reply' }, 16)), 'sign.read'],
    [
      row(
        message({ kind: 'client-request' }, -23, '', 'x=1'),
        message({ kind: 'client-request' }, 13),
        message({ kind: 'client-reply', yes: true }, 36),
      ),
      'sign.client',
    ],
    [row(message({ kind: 'heartbeat' }, 0, 'dying')), 'sign.lost'],
    [row(wall, cut), 'sign.wall'],
    [
      row(
        wallLine({ from: at(-38), bend: at(0), to: at(38) }, 3),
        bridgeLine('M0 -12V12', { servers: [], clients: [] }),
      ),
      'sign.bridge',
    ],
  ];
}

export const SIGNS = { styles, list: signs() } as const;
