/**
 * Texts and their types. Texts are ICU messages (`{name}`, `{count, plural, one {…} other {…}}`), compiled by
 * scripts/plugins/catalogs.mjs during the build. The type of a text contains the names of its values, so TypeScript rejects
 * `t('ring.term')` without a `term`.
 */

export type Value = string | number;
export type Params = Readonly<Record<string, Value>>;

/** Texts by key. The types describe the source texts; at run time the values are the compiled ones. */
export type Texts<Key extends string = string> = Readonly<Record<Key, string>>;

/**
 * A part of a compiled text: plain text, the name of a value, or a name whose plural form selects one of several texts.
 */
export type Part = string | readonly [name: string, kind?: string, cases?: Readonly<Record<string, Compiled>>];
export type Compiled = string | readonly Part[];

/** The names in a text without plurals. */
type NamesIn<Text extends string> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
type Without<Text extends string, Case extends string> = Text extends `${infer Before}${Case} {${infer Rest}`
  ? `${Before}${Without<Rest, Case>}`
  : Text;
type LastOpened<Text extends string> = Text extends `${string}{${infer Rest}` ? LastOpened<Rest> : Text;
/** The names whose values are inserted. */
type Shown<Text extends string> = Text extends `${infer Before}, plural, ${infer Rest}`
  ? NamesIn<Before> | Shown<Without<Without<Rest, 'one'>, 'other'>>
  : NamesIn<Text>;
/** The names whose values select a plural form. */
type Counted<Text extends string> = Text extends `${infer Before}, plural, ${infer Rest}`
  ? LastOpened<Before> | Counted<Rest>
  : never;

/** The values that a text needs. */
export type ValuesOf<Text extends string> = { readonly [Name in Counted<Text>]: number } & {
  readonly [Name in Exclude<Shown<Text>, Counted<Text>>]: Value;
};

type IsOne<T, All = T> = T extends unknown ? ([All] extends [T] ? true : false) : never;

/** The arguments that belong to a key. If the key may be one of several, any values that one of them needs. */
export type Filling<Text extends string> = string extends Text
  ? [params?: Params]
  : IsOne<Text> extends false
    ? [params?: Params]
    : [Shown<Text> | Counted<Text>] extends [never]
      ? []
      : [params: ValuesOf<Text>];

/** Returns the text of a key with its values filled in. */
export type Say<English extends Texts> = <Key extends keyof English & string>(
  key: Key,
  ...filling: Filling<English[Key]>
) => string;

/** The parts of a text. */
export function partsOf(text: string): readonly Part[] {
  const compiled = text as Compiled;
  return typeof compiled === 'string' ? [compiled] : compiled;
}

/** The middle parts of the keys that have this beginning and this end. */
export type KeyPart<Key, Before extends string, After extends string = ''> = Key extends `${Before}${infer Name}${After}` ? Name : never;
