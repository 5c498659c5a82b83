// What must compile with the package's types, and what must not. www/scripts/test/bindings.mjs checks both modules.
import type { AnswerView, EventView, ExactAnswer, MarkView, OperationView, Session } from 'kvraft-wasm';
import { Clerk, Durable, LabError, Server } from 'kvraft-wasm/server';
import type { ClientRequest, Command, DurableState, Members, ServerEffect, ServerOptions } from 'kvraft-wasm/server';

declare const [server, clerk, durable]: [Server, Clerk, Durable];

export const codeOf = (error: unknown): string => (error instanceof LabError ? error.code : '');
export const changing: number = server.members().outgoing.length + server.members().learners.length;
export const members: Members = { voters: [1] };

export function commands(command: Command, request: ClientRequest, via: string, known: 'log' | 'lease') {
  clerk.call(command);
  server.propose(request);
  clerk.call({ put: { key: 'x', value: '1' } });
  clerk.call({ get: { key: 'x' } });
  clerk.call({ get: { key: 'x', via } });
  clerk.call({ get: { key: 'x', via: known } });
  clerk.call({ get: { key: 'x', via: 'lease' } });
  clerk.call({ get: { key: 'x', via: '' } });
  // @ts-expect-error a misspelt `via`
  clerk.call({ get: { key: 'x', via: 'leese' } });
  // @ts-expect-error a misspelt `via`
  server.propose({ client: 1, number: 1, command: { get: { key: 'x', via: 'leese' } } });
  // @ts-expect-error a misspelt field
  clerk.call({ get: { key: 'x', vai: 'lease' } });
}

export function generic<V extends string, C extends Command, E extends ServerEffect>(via: V, command: C, effect: E) {
  clerk.call({ get: { key: 'x', via } });
  clerk.call(command);
  durable.apply(effect);
}

export function derived(command: Parameters<Clerk['call']>[0], write: Parameters<Durable['apply']>[0]): Command {
  clerk.call(command);
  durable.apply(write);
  server.take_effects().forEach(durable.apply.bind(durable));
  return command;
}

export class Counting extends Durable {
  override apply(write: ServerEffect): number {
    return super.apply(write);
  }
}

export class Logging extends Clerk {
  override call(command: Command): void {
    super.call(command);
  }
}

for (const effect of server.take_effects()) {
  if (effect.kind.startsWith('persist-')) durable.apply(effect);
  if (effect.kind === 'persist-log') durable.apply(effect);
  if (effect.kind !== 'send') durable.apply(effect);
  // @ts-expect-error a message is no write
  if (effect.kind === 'send') durable.apply(effect);
}
durable.apply(JSON.parse('{}'));
durable.apply({ kind: 'persist-hard-state', id: 1, current_term: 1 });

for (const effect of server.take_binary_effects()) {
  if (effect.kind.startsWith('persist-')) durable.apply(effect);
  if (effect.kind === 'send') server.receive(effect.envelope);
  if (effect.kind === 'reply') clerk.receive(effect);
}

export const numbers: number[] | undefined = durable.state().snapshot?.data;
export const bytes: Uint8Array | undefined = durable.binary_state().snapshot?.data;
export const restart = (options: ServerOptions, state?: DurableState) => [
  new Server(options),
  new Server({ ...options, durable: durable.binary_state() }),
  new Durable(state ?? durable.binary_state()),
];

export const matched: number[] = server.state().followers.map((follower) => follower.match_index);
// @ts-expect-error a misspelt role
export const leads = server.state().role === 'leeder';

declare const session: Session;
session.advance(1000);

export function events(): number {
  // @ts-expect-error a misspelt kind
  session.events().some(({ kind }) => kind === 'became-leeder');
  // @ts-expect-error a misspelt kind
  session.events_between(0, 9).some(({ kind }) => kind === 'became-leeder');
  // @ts-expect-error a misspelt kind
  session.marks().some(({ kind }) => kind === 'leeder');
  // @ts-expect-error a misspelt verb
  session.actions().some(({ verb }) => verb === 'crush');
  for (const event of session.events(0, Infinity)) {
    if (event.kind === 'became-leader') return event.server + event.term;
    if (event.kind === 'tuned') return event.tuning.value ?? 0;
    // @ts-expect-error this kind has no term
    if (event.kind === 'healed') return event.term;
  }
  return 0;
}

export function texts(): string {
  const { request, answer } = session.operation(1, 1) ?? {};
  if (answer?.kind === 'value') return answer.value;
  if (request?.verb === 'cas') return request.expected + request.value;
  for (const call of session.client(1).history) if (call.answer?.kind === 'value') return call.answer.value;
  const command = session.logs().servers[0]?.entries[0]?.command;
  if (command?.verb === 'put') return command.value;
  // @ts-expect-error this kind has no value
  if (answer?.kind === 'ok') return answer.value;
  return answer?.value ?? '';
}

// Programs for 0.1.5 extend the released interfaces, and make values of them.
export interface Labelled extends AnswerView {
  label: string;
}
export const widened = (answer: ExactAnswer): AnswerView => answer;
export const answered = (call: OperationView, answer: AnswerView): OperationView => ({ ...call, answer });
export const renamed = (kind: string): EventView[] => session.events(0, 9).map((event) => ({ ...event, kind }));
export const marks: MarkView[] = [...session.marks(0), { tick: 0, event: 0, kind: 'my-own' }];
