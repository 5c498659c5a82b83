/** The one search over answers, lessons, challenges, scenarios and bugs. Pure. */
import { similarity } from '../ui/fuzzy-match.ts';
import { hasTerm, mentions, searchable, termsOf, testNamedIn } from './search-terms.ts';

type InLanguages = Readonly<Record<string, string>>;

/** Something that the page can open; scripts/plugins/search-index.mjs reads these from their files. */
export interface Topic {
  readonly kind: 'lesson' | 'challenge' | 'scenario' | 'bug';
  readonly id: string;
  readonly title: InLanguages;
  readonly about: InLanguages;
  /** Its narration or prose in all languages. */
  readonly text: string;
  readonly synonyms: string;
}

/** A frequent question (`title`) and its answer (`about`), from public/answers.json. */
export interface Answer {
  readonly id: string;
  readonly title: InLanguages;
  readonly about: InLanguages;
  /** Symptoms and terms. A query with all words of one phrase gets this answer. */
  readonly phrases: readonly string[];
  /** Common words, such as `leader`, that get this answer only if they are the whole query. */
  readonly terms?: readonly string[];
  /** The lab's tests, without `Test` and the lab's number. */
  readonly tests: readonly string[];
  /** The topics that show it, the best first: `lesson/figure-8`. */
  readonly see: readonly string[];
}

export interface Results {
  readonly answers: readonly Answer[];
  /** The topics of these answers. */
  readonly recommended: readonly Topic[];
  /** Other topics with all typed words, the best first. */
  readonly mentioned: readonly Topic[];
  /** Whether the phrases of the first answer account for every typed word. */
  readonly isExact: boolean;
}

/** The number of characters of a query that are read. */
export const QUERY_MOST = 300;
const ANSWERS_MOST = 2;
/** The weight of a word in a topic's title, description, text and synonyms. */
const WEIGHTS = [8, 4, 2, 1];
/** The score of a test's name; above that of any phrase. */
const TEST = 100;
/** A suggestion has more than this similarity with the query. */
const SIMILAR = 0.55;

const all = (texts: InLanguages): string => Object.values(texts).join('\n');

export class Library {
  readonly topics: readonly Topic[];
  readonly #answers: readonly Answer[];
  /** The searchable texts of each topic, in the order of `WEIGHTS`. */
  readonly #fields: readonly (readonly string[])[];

  constructor(topics: readonly Topic[] = [], answers: readonly Answer[] = []) {
    this.topics = topics;
    this.#answers = answers;
    this.#fields = topics.map(({ id, title, about, text, synonyms }) =>
      [`${all(title)} ${id}`, all(about), text, synonyms].map(searchable),
    );
  }

  find(typed: string): Results {
    const query = typed.slice(0, QUERY_MOST);
    const terms = termsOf(query);
    const scores = this.#answers.map((answer) => answerScore(answer, query));
    const least = Math.max(...scores) / 2;
    const fitting = ranked(this.#answers, (i) => (least < (scores[i] ?? 0) ? (scores[i] ?? 0) : 0));
    // A bare "why" lists the questions that start so.
    if (terms.length === 0) return { answers: fitting, recommended: [], mentioned: [], isExact: false };
    const answers = fitting.slice(0, ANSWERS_MOST);
    const recommended = [...new Set(answers.flatMap((answer) => this.topicsOf(answer)))];
    const mentioned = ranked(this.topics, (i) => topicScore(this.#fields[i] ?? [], terms));
    const known = searchable([answers[0]?.phrases, answers[0]?.terms].flat().join('\n'));
    return {
      answers,
      recommended,
      mentioned: mentioned.filter((topic) => !recommended.includes(topic)),
      isExact: terms.every((term) => hasTerm(known, term)),
    };
  }

  topicsOf({ see }: Answer): readonly Topic[] {
    return see.flatMap((name) => this.topics.filter(({ kind, id }) => name === `${kind}/${id}`));
  }

  /** A query with results that differs from the typed one by a slip of the finger. */
  suggestion(typed: string): string | undefined {
    const names = this.#answers.flatMap(({ phrases, tests }) => [...phrases, ...tests.map((test) => `Test${test}`)]);
    const words = this.topics.flatMap(({ title }) => title['en']?.toLowerCase().match(/[a-z]{5,}/g) ?? []);
    const known = [...names, ...words];
    return ranked(known, (i) => similarity(typed, known[i] ?? '') - SIMILAR)[0];
  }
}

/** The items with a positive score, the highest first. */
function ranked<T>(items: readonly T[], scoreAt: (index: number) => number): readonly T[] {
  const scored = items.map((item, i) => ({ item, score: scoreAt(i) })).filter(({ score }) => 0 < score);
  return scored.sort((a, b) => b.score - a.score).map(({ item }) => item);
}

function answerScore({ title, phrases, terms: common = [], tests }: Answer, query: string): number {
  const test = testNamedIn(query);
  const names = tests.map((name) => name.toLowerCase());
  if (test !== undefined && names.includes(test)) return TEST;
  if (test !== undefined && /^test/i.test(query) && names.some((name) => name.startsWith(test))) return TEST / 2;
  const asked = searchable(query);
  if (common.some((term) => searchable(term) === asked)) return asked.length;
  const matching = phrases.map(termsOf).filter((terms) => terms.every((term) => hasTerm(asked, term)));
  const start = query.trim().toLowerCase();
  const isBegun = 2 < start.length && Object.values(title).some((each) => each.toLowerCase().startsWith(start));
  // The longer a phrase, the more it says.
  return Math.max(isBegun ? start.length : 0, ...matching.map((terms) => terms.join('').length));
}

function topicScore(fields: readonly string[], terms: readonly string[]): number {
  const weight = (has: (field: string) => boolean): number => WEIGHTS[fields.findIndex(has)] ?? 0;
  const weights = terms.map((term) => weight((field) => mentions(field, term)));
  const inOrder = weight((field) => hasTerm(field, terms.join(' ')));
  return weights.includes(0) ? 0 : weights.reduce((sum, each) => sum + each) / terms.length + 2 * inOrder;
}
