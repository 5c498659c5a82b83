/** The one search over answers, lessons, challenges, scenarios, bugs and their steps. Pure. */
import MiniSearch from 'minisearch';
import { askedKeys, nameKey } from './asked-name.ts';
import { termsOf, testNamedIn, withSynonyms } from './search-terms.ts';

type InLanguages = Readonly<Record<string, string>>;

/** Something that the page can open. */
export interface Topic {
  readonly kind: 'lesson' | 'challenge' | 'scenario' | 'bug' | 'test';
  readonly id: string;
  readonly title: InLanguages;
  readonly about: InLanguages;
  /** Further words that find it, such as its source. */
  readonly words: string;
  readonly steps: readonly InLanguages[];
}

/** A question, a rule or a term (`title`), and its explanation (`about`). */
export interface Answer {
  readonly id: string;
  readonly title: InLanguages;
  readonly about: InLanguages;
  /** Symptoms and names that find it. A query that is one of them gets this answer first. */
  readonly phrases?: readonly string[];
  /** Other ways to ask. They help to find the answer, but do not name it and are not shown. */
  readonly asked?: InLanguages;
  /** Common words, such as `leader`, that count only if they are the whole query. */
  readonly terms?: readonly string[];
  /** For a term of the glossary: all its names, in both languages. */
  readonly defines?: readonly string[];
  /** The lab's tests, without `Test` and the lab's number. */
  readonly tests?: readonly string[];
  /** What shows it, the best first: `lesson/figure-8`, or its third step, `lesson/figure-8#3`. */
  readonly see: readonly string[];
}

/** A row of the lab's tests. Only its name or one of the tester's `complaints` finds it. */
export interface TestTopic extends Topic {
  readonly complaints: readonly string[];
}

/** What scripts/plugins/search-index.mjs collects. */
export interface SearchTexts {
  readonly topics: readonly Topic[];
  readonly answers: readonly Answer[];
  readonly synonyms: readonly (readonly string[])[];
  readonly tests: readonly TestTopic[];
}

/** A topic, or one of its steps, counted from 1. */
export interface Moment {
  readonly topic: Topic;
  readonly step?: number | undefined;
}

export type Result = Answer | Moment;

/** The number of characters of a query that are read. */
export const QUERY_MOST = 300;
const RESULTS_MOST = 30;
/** Answers below this rank are dropped, or a common word would leave no room for lessons and scenarios. */
const ANSWER_RANKS = 8;
/** An answer is written for a question, which a step and a term of the glossary are not. */
const ANSWER_BOOST = 1.4;

const all = (texts: InLanguages = {}): string => Object.values(texts).join('\n');
/** Empty if a text asks nothing. The word "Raft" counts only where nothing else does, as in "What is Raft?". */
const keyOf = (text: string): string => termsOf(text).join(' ') || (/\braft\b/i.test(text) ? 'raft' : '');

function fieldsOf(result: Result): { readonly text: string; readonly words?: string; readonly phrases?: string } {
  if ('see' in result) {
    const { title, about, phrases = [], asked } = result;
    return { text: `${all(title)}\n${all(about)}`, phrases: [...phrases, all(asked)].join('\n') };
  }
  const { title, about, id, words, steps } = result.topic;
  return result.step === undefined
    ? { text: `${all(title)}\n${all(about)}`, words: `${all(title)} ${id} ${words}` }
    : { text: all(steps[result.step - 1]), words: all(title) };
}

const plain = (typed: string): string => typed.slice(0, QUERY_MOST).toLowerCase().replace(/\s+/g, ' ').trim();

function complaintsIn(typed: string, { complaints }: TestTopic): readonly string[] {
  const query = plain(typed);
  return complaints.filter((each) => query.includes(each));
}

export class Library {
  readonly topics: readonly Topic[];
  readonly #tests: readonly TestTopic[];
  readonly #results: readonly Result[];
  readonly #index: MiniSearch;
  /** Each answer with the queries that name it. */
  readonly #named: readonly (readonly [Answer, readonly string[]])[];
  readonly #definitions: ReadonlyMap<string, Answer>;

  constructor({ topics = [], answers = [], synonyms = [], tests = [] }: Partial<SearchTexts> = {}) {
    this.topics = topics;
    this.#tests = tests;
    const moments = topics.flatMap((topic) => [{ topic }, ...topic.steps.map((_, i) => ({ topic, step: i + 1 }))]);
    this.#results = [...answers, ...moments];
    this.#named = answers.map((each) => [
      each,
      [each.phrases ?? [], each.terms ?? [], Object.values(each.title)].flat().map(keyOf),
    ]);
    this.#definitions = new Map(answers.flatMap((each) => each.defines?.map((name) => [nameKey(name), each]) ?? []));
    const tokenize = withSynonyms(synonyms);
    const grouped = new Set(synonyms.flat().flatMap(termsOf));
    this.#index = new MiniSearch({
      fields: ['text', 'words', 'phrases'],
      tokenize,
      searchOptions: {
        tokenize: (query) => [...new Set(tokenize(query))],
        boost: { words: 0.3, phrases: 0.8 },
        // A word with synonyms also matches by its group's term, and would count twice.
        boostTerm: (term) => (grouped.has(term) ? 0.5 : 1),
        boostDocument: (id: number) => (answers[id]?.phrases ? ANSWER_BOOST : 1),
        // The last word may be unfinished.
        prefix: (_, i, terms) => i === terms.length - 1,
        fuzzy: (term) => (/^[a-z]{5,}$/.test(term) ? 0.2 : false),
        weights: { fuzzy: 0.1, prefix: 0.3 },
      },
    });
    this.#index.addAll(this.#results.map((result, id) => ({ id, ...fieldsOf(result) })));
  }

  /** The glossary's entry for a query that is a term, or that asks what a term is. */
  definition(typed: string): Answer | undefined {
    return askedKeys(typed.slice(0, QUERY_MOST)).flatMap((key) => this.#definitions.get(key) ?? [])[0];
  }

  /** The answers that a query names exactly, by a title, a phrase or a test, or by a tester's complaint in it. */
  named(typed: string): readonly Answer[] {
    const query = typed.slice(0, QUERY_MOST);
    const [key, test] = [keyOf(query), testNamedIn(query)];
    const having = (isMeant: (name: string) => boolean): readonly Answer[] =>
      this.#named.flatMap(([answer]) => (answer.tests?.some((name) => isMeant(name.toLowerCase())) ? answer : []));
    const begun = test !== undefined && /^test/i.test(query) ? having((name) => name.startsWith(test)) : [];
    const complaints = this.#tests.flatMap((each) => complaintsIn(query, each)).map(keyOf);
    // An English phrase of three terms or more also counts inside a pasted message.
    const fits = (own: string): boolean =>
      own === key || complaints.includes(own) || (/\w .+ \w/.test(own) && ` ${key} `.includes(` ${own} `));
    const phrased = this.#named.flatMap(([answer, keys]) => (key !== '' && keys.some(fits) ? answer : []));
    return [...new Set([...having((name) => name === test), ...begun, ...phrased])];
  }

  /** Whether one answer has all words of a query. The glossary does not count, because it has examples of requests. */
  hasAllWords(query: string): boolean {
    const hits = this.#index.search(query, { combineWith: 'AND', prefix: false, fuzzy: false });
    return hits.flatMap(({ id }) => this.#results[id as number] ?? []).some((each) => 'see' in each && !each.defines);
  }

  /** The rows of the test that a query names, or else those with a complaint that it contains. */
  testsIn(typed: string): readonly Topic[] {
    const query = plain(typed);
    const name = testNamedIn(typed.slice(0, QUERY_MOST));
    const named = this.#tests.filter(
      ({ id, title }) =>
        id.toLowerCase().replace(/[34][a-d](\.\d)?$/, '') === name ||
        Object.values(title).some(
          (each) => query === each.toLowerCase() || query.includes(`test: ${each.toLowerCase()} (`),
        ),
    );
    return 0 < named.length ? named : this.#tests.filter((test) => 0 < complaintsIn(typed, test).length);
  }

  /** The best first, and each topic once. A named answer is followed by what shows it. */
  find(typed: string): readonly Result[] {
    const named = this.named(typed).flatMap((answer) => [answer, ...this.momentsOf(answer)]);
    const ranked = this.#index
      .search(typed.slice(0, QUERY_MOST))
      // MiniSearch multiplies by the number of matched terms, which lets a few common words beat a rare word.
      .map(({ id, score, queryTerms }) => ({ id: id as number, score: score / Math.sqrt(queryTerms.length) }))
      .sort((a, b) => b.score - a.score)
      .flatMap(({ id }) => this.#results[id] ?? [])
      .filter((result, rank) => 'topic' in result || rank < ANSWER_RANKS);
    const best = new Map<Answer | Topic, Result>();
    for (const result of [...named, ...ranked]) {
      const key = 'see' in result ? result : result.topic;
      if (!best.has(key)) best.set(key, result);
    }
    return [...best.values()].slice(0, RESULTS_MOST);
  }

  momentsOf(result: Result): readonly Moment[] {
    if ('topic' in result) return [result];
    return result.see.flatMap((moment) => {
      const [name, step] = moment.split('#');
      const topic = this.topics.find(({ kind, id }) => name === `${kind}/${id}`);
      return topic === undefined ? [] : { topic, step: step === undefined ? step : Number(step) };
    });
  }
}
