/**
 * The walls of the sandbox. The attribute `sandbox` gives a frame an origin of its own, which has no storage and no
 * access to the page. Its policy allows no connection, and no script from any address. The reader's code runs in that
 * frame's Worker, which inherits both, and has no document that it could navigate.
 *
 * The frame has no file, because a service worker serves nothing to another origin: it would fail offline.
 */

const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:";

/** The frame also inherits the policy of the page's host. `contributing.md` gives hosts the hash of this script. */
const START =
  'onmessage = ({ source, data, ports }) => source === parent && ' +
  "(self.worker ??= new Worker(URL.createObjectURL(new Blob([data], { type: 'text/javascript' })))).postMessage(0, ports)";

/** Starts a script in a sandbox, and gives it the other end of the port. The signal ends it, whatever it does. */
export function openFrame(script: string, signal: AbortSignal): MessagePort {
  const { port1, port2 } = new MessageChannel();
  const frame = document.createElement('iframe');
  frame.hidden = true;
  frame.sandbox.add('allow-scripts');
  frame.srcdoc = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${START}</script>`;
  frame.addEventListener('load', () => frame.contentWindow?.postMessage(script, '*', [port2]), { once: true });
  signal.addEventListener('abort', () => {
    port1.close();
    frame.remove();
  });
  document.body.append(frame);
  port1.start();
  return port1;
}
