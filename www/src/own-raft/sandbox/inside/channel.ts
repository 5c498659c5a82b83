/** The Worker's one line to the page. The reader's script shares this realm, so the line is hidden from it. */
import { LIMITS, MIB } from '../limits.ts';
import type { Report } from '../reports.ts';

const { stringify } = JSON;
let post: (text: string) => void;

export function report(message: Report): void {
  const text = stringify(message);
  post(text.length <= 2 * LIMITS.output * MIB ? text : '{"kind":"trouble","why":"output","detail":""}');
}

/** Passes on each message of the page. */
export function listen(hear: (message: unknown) => void): void {
  const connect = ({ ports: [port] }: MessageEvent): void => {
    if (port === undefined) return;
    post = port.postMessage.bind(port);
    port.addEventListener('message', ({ data }) => hear(data));
    port.start();
    // A getter on this prototype would see the port.
    Object.freeze(MessageEvent.prototype);
    // Other Workers would multiply every limit, and messages or errors would keep the frame's thread busy.
    for (const name of ['Worker', 'SharedWorker', 'postMessage']) Reflect.deleteProperty(self, name);
    for (const kind of ['error', 'unhandledrejection']) self.addEventListener(kind, (event) => event.preventDefault());
    report({ kind: 'ready' });
  };
  self.addEventListener('message', connect, { once: true });
}
