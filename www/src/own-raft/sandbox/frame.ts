/**
 * The walls of the sandbox. The attribute `sandbox` gives a frame an origin of its own, which has no storage and no
 * access to the page. Its policy allows no connection, and no script from any address. The reader's code runs in that
 * frame's Worker, which inherits both, and has no document that it could navigate.
 *
 * The frame has no file, because a service worker serves nothing to another origin: it would fail offline.
 */

const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:";

/** The frame also inherits the policy of the page's host. `embed.md` gives hosts the hash of this script. */
const START = `onmessage = ({ source, data, ports: [port, pulse] }) => {
  if (source !== parent) return;
  pulse.onmessage = () => pulse.postMessage(0);
  self.worker = new Worker(URL.createObjectURL(new Blob([data], { type: 'text/javascript' })));
  self.worker.postMessage(0, [port]);
}`;

export interface Frame {
  /** The script has the other end. */
  readonly port: MessagePort;
  /**
   * Asks the frame whether it lives, and returns the number of such questions in a row that it has not answered.
   * It answers even if its Worker is stuck, but not after the browser has ended its process.
   */
  ping(): number;
}

/** Starts a script in a sandbox. The signal ends it, whatever it does. */
export function openFrame(script: string, signal: AbortSignal): Frame {
  const [line, pulse] = [new MessageChannel(), new MessageChannel()];
  const frame = document.createElement('iframe');
  frame.hidden = true;
  frame.sandbox.add('allow-scripts');
  frame.srcdoc = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${START}</script>`;
  const start = (): void => frame.contentWindow?.postMessage(script, '*', [line.port2, pulse.port2]);
  frame.addEventListener('load', start, { once: true });
  signal.addEventListener('abort', () => {
    for (const { port1 } of [line, pulse]) port1.close();
    frame.remove();
  });
  document.body.append(frame);
  let unanswered = 0;
  pulse.port1.addEventListener('message', () => (unanswered = 0));
  for (const { port1 } of [line, pulse]) port1.start();
  return {
    port: line.port1,
    ping() {
      pulse.port1.postMessage(0);
      return unanswered++;
    },
  };
}
