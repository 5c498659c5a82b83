/** The learner's classes, which stand above `adapter.js` in one file. Either may be missing. */
type Learner = new () => import('./adapter.js').Fields;
declare const Raft: Learner;
declare const Store: Learner & { prototype: { onRequest?: () => void } };
