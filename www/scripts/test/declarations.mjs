// Compares two versions of a file of type declarations: does a program that compiled with the old one still compile?
// Assignability of whole types cannot tell. It accepts a method whose parameter is narrower, and the loss of an
// optional field or a last parameter. So this file pairs the members, and asks TypeScript about the types at the ends.
import ts from 'typescript';

/** @typedef {'input' | 'result'} Role whether a program gives a value to the library, or gets it */

/** @type {Record<Role, Role>} */
const OPPOSITE = { input: 'result', result: 'input' };
const NULLISH = ts.TypeFlags.Undefined | ts.TypeFlags.Null;

/**
 * One sentence for each change that can break a program. Inputs may accept more, and results may gain fields.
 * @param {string} oldFile
 * @param {string} newFile
 * @param {string[]} open the names of unions that may gain members also as results
 * @returns {string[]}
 */
export function breaks(oldFile, newFile, open = []) {
  const program = ts.createProgram([oldFile, newFile], { strict: true, target: ts.ScriptTarget.ESNext, types: [] });
  const checker = program.getTypeChecker();
  const [before, after] = [declared(program, oldFile), declared(program, newFile)];
  const comparison = new Comparison(program, open);
  /** @type {string[]} */
  const found = [];
  /** @type {[ts.Type, ts.Type, string][]} */
  const named = [];
  for (const [name, old] of before) {
    const now = after.get(name);
    const [isValue, isType] = [old.flags & ts.SymbolFlags.Value, old.flags & ts.SymbolFlags.Type];
    if (!now || (isValue && !(now.flags & ts.SymbolFlags.Value)) || (isType && !(now.flags & ts.SymbolFlags.Type))) {
      found.push(`${name} is gone`);
      continue;
    }
    if (isValue)
      found.push(...comparison.types(checker.getTypeOfSymbol(old), checker.getTypeOfSymbol(now), 'result', name));
    if (isType) named.push([checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(now), name]);
  }
  // Functions and classes first, because they show in which roles the other types are used.
  named.sort(([a], [b]) => Number(b.isClass()) - Number(a.isClass()));
  found.push(...named.flatMap(([old, now, name]) => comparison.named(old, now, name)));
  const globals = globalMembers(program, newFile);
  for (const [name, old] of globalMembers(program, oldFile)) {
    const now = globals.get(name);
    found.push(...(now === undefined ? [`${name} is gone`] : comparison.types(old, now, 'result', name)));
  }
  return [...new Set(found)];
}

/**
 * The exports of a file, by their names.
 * @param {ts.Program} program
 * @param {string} file
 */
function declared(program, file) {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is missing, or is no module.`);
  const resolved = (/** @type {ts.Symbol} */ symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  return new Map(checker.getExportsOfModule(module).map((symbol) => [symbol.name, resolved(symbol)]));
}

/**
 * The types of the fields that a file adds to global interfaces, such as its element to `HTMLElementTagNameMap`.
 * @param {ts.Program} program
 * @param {string} file
 */
function globalMembers(program, file) {
  const interfaces = (program.getSourceFile(file)?.statements ?? [])
    .filter((statement) => statement.flags & ts.NodeFlags.GlobalAugmentation)
    .filter(ts.isModuleDeclaration)
    .flatMap(({ body }) => (body && ts.isModuleBlock(body) ? body.statements.filter(ts.isInterfaceDeclaration) : []));
  /** @type {Map<string, ts.Type>} */
  const members = new Map();
  for (const owner of interfaces) {
    for (const { name, type } of owner.members.filter(ts.isPropertySignature)) {
      const key = `${owner.name.text}.${'text' in name ? name.text : name.getText()}`;
      if (type !== undefined) members.set(key, program.getTypeChecker().getTypeFromTypeNode(type));
    }
  }
  return members;
}

/** Each method takes an old and a new thing and their place in words, and returns the breaks between them. */
class Comparison {
  /** @type {Map<ts.Type, Set<Role>>} the roles in which each old type was met */
  #roles = new Map();
  /** @type {[ts.Type, ts.Type, Role][]} the objects whose comparison is under way; types may contain themselves */
  #pending = [];

  /**
   * @param {ts.Program} program
   * @param {string[]} open
   */
  constructor(program, open) {
    this.program = program;
    this.checker = program.getTypeChecker();
    this.open = open;
  }

  /**
   * An exported type. An object that no value has mentioned is a result, such as an event or an error; of a union
   * that none has mentioned, only the loss of a member matters.
   * @param {ts.Type} old
   * @param {ts.Type} now
   * @param {string} place
   */
  named(old, now, place) {
    if (old.isClass()) return this.#objects(old, now, 'result', place);
    /** @type {Role} */
    const usual = old.isUnion() ? 'input' : 'result';
    return [...(this.#roles.get(old) ?? [usual])].flatMap((role) => this.types(old, now, role, place));
  }

  /**
   * Takes each type as a union, of one member or more.
   * @param {ts.Type} old
   * @param {ts.Type} now
   * @param {Role} role
   * @param {string} place
   * @returns {string[]}
   */
  types(old, now, role, place) {
    this.#meet(old, role);
    const text = (/** @type {ts.Type} */ type) => this.checker.typeToString(type);
    const fits = (/** @type {ts.Type} */ from, /** @type {ts.Type} */ to) => this.checker.isTypeAssignableTo(from, to);
    const changed = [`${place} was ${text(old)}, and is ${text(now)}`];
    if (old === now || (role === 'result' && old.flags & ts.TypeFlags.Void)) return [];
    if (role === 'input' && now.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return [];
    // `any` is assignable in both directions.
    if ((old.flags | now.flags) & ts.TypeFlags.Any) return changed;
    // A parameter of a generic signature is not assignable to its twin in the other file.
    if (old.flags & ts.TypeFlags.Instantiable) return text(old) === text(now) ? [] : changed;

    // An input that has become generic is compared by the most that it can accept.
    const bound = role === 'input' ? this.checker.getBaseConstraintOfType(now) : undefined;
    if (bound !== undefined && bound !== now) return this.types(old, bound, role, place);

    const name = old.aliasTypeArguments === undefined ? old.aliasSymbol?.name : undefined;
    const here = name ?? place;
    const members = now.isUnion() ? now.types : [now];
    const unpaired = new Set(members);
    const [found, lost] = /** @type {[string[], ts.Type[]]} */ ([[], []]);
    for (const member of old.isUnion() ? old.types : [old]) {
      const cases = role === 'result' ? this.#casesOf(member, members) : [];
      for (const each of cases) unpaired.delete(each);
      if (cases.length > 0) continue;
      const missing = (/** @type {ts.Type} */ twin) =>
        member.getProperties().filter(({ name }) => !twin.getProperty(name));
      const [best] = members
        .map((twin) => ({ twin, faults: this.#twins(member, twin, role, here) }))
        .flatMap(({ twin, faults }) => (faults === undefined ? [] : [{ twin, faults }]))
        .sort((a, b) => missing(a.twin).length - missing(b.twin).length || a.faults.length - b.faults.length);
      if (best !== undefined) {
        unpaired.delete(best.twin);
        found.push(...best.faults);
      } else if (!fits(member, now)) {
        // A result may become more exact, but a program may name each of its cases.
        const isMoreExact = member.flags & NULLISH || members.some((twin) => fits(twin, member));
        if (role === 'input' || !isMoreExact) lost.push(member);
      }
    }
    const mayGain = role === 'input' || (name !== undefined && this.open.includes(name));
    const gained = mayGain ? [] : [...unpaired].filter((member) => !fits(member, old));
    if (lost.length > 0 && !old.isUnion()) return changed;
    if (lost.length > 0) found.push(`${here} can no longer be ${lost.map(text).join(' or ')}`);
    if (gained.length > 0) found.push(`${here} can also be ${gained.map(text).join(' or ')}`);
    return found;
  }

  /**
   * The members of a union into which an object has been split, by a field such as `kind`. Empty unless each member
   * has all fields of the object, and each literal of a field is still in some member.
   * @param {ts.Type} old
   * @param {readonly ts.Type[]} members
   */
  #casesOf(old, members) {
    if (!this.#isOurObject(old)) return [];
    const cases = members.filter((member) => this.checker.isTypeAssignableTo(member, old));
    const isKept = (/** @type {ts.Symbol} */ field) => {
      const twins = cases.flatMap((each) => each.getProperty(field.name) ?? []);
      const types = twins.map((twin) => this.checker.getTypeOfSymbol(twin));
      const type = this.checker.getTypeOfSymbol(field);
      const literals = (type.isUnion() ? type.types : [type]).filter((each) => each.isLiteral());
      const isPossible = (/** @type {ts.Type} */ literal) =>
        types.some((twin) => this.checker.isTypeAssignableTo(literal, twin));
      return twins.length === cases.length && literals.every(isPossible);
    };
    const isSplit = cases.length > 1 && cases.every((each) => each.isIntersection());
    return isSplit && old.getProperties().every(isKept) ? cases : [];
  }

  /**
   * Two members of unions; undefined if they are not two versions of the same thing.
   * @param {ts.Type} old
   * @param {ts.Type} now
   * @param {Role} role
   * @param {string} place
   * @returns {string[] | undefined}
   */
  #twins(old, now, role, place) {
    if (old === now) return [];
    // Only the library makes instances, and each class is compared as an export.
    if (old.isClass() || now.isClass()) return old.symbol?.name === now.symbol?.name ? [] : undefined;
    if (isReference(old) && isReference(now) && old.target === now.target) {
      // Promise, Array, Map, CustomEvent or a tuple.
      const twins = this.checker.getTypeArguments(now);
      return this.checker.getTypeArguments(old).flatMap((type, at) => this.types(type, twins[at] ?? type, role, place));
    }
    if (!this.#isOurObject(old) || !this.#isOurObject(now) || this.#tagsDiffer(old, now)) return undefined;
    this.#meet(old, role);
    return this.#objects(old, now, role, old.isClassOrInterface() ? old.symbol.name : place);
  }

  /**
   * @param {ts.Type} old
   * @param {Role} role
   */
  #meet(old, role) {
    this.#roles.set(old, (this.#roles.get(old) ?? new Set()).add(role));
  }

  /** @param {ts.Type} type */
  #isOurObject(type) {
    if (type.isIntersection()) return true;
    if (!(type.flags & ts.TypeFlags.Object) || this.checker.isTupleType(type)) return false;
    const source = type.symbol?.declarations?.[0]?.getSourceFile();
    const isNamed = type.symbol?.flags & ts.SymbolFlags.Interface;
    return !(isNamed && source !== undefined && this.program.isSourceFileDefaultLibrary(source));
  }

  /**
   * Whether a field such as `kind` tells two objects apart.
   * @param {ts.Type} old
   * @param {ts.Type} now
   */
  #tagsDiffer(old, now) {
    return old.getProperties().some((field) => {
      const twin = now.getProperty(field.name);
      if (twin === undefined) return false;
      const [tag, other] = [this.checker.getTypeOfSymbol(field), this.checker.getTypeOfSymbol(twin)];
      return tag.isLiteral() && other.isLiteral() && tag.value !== other.value;
    });
  }

  /**
   * @param {ts.Type} old
   * @param {ts.Type} now
   * @param {Role} role
   * @param {string} place
   * @returns {string[]}
   */
  #objects(old, now, role, place) {
    if (this.#pending.some(([a, b, as]) => a === old && b === now && as === role)) return [];
    this.#pending.push([old, now, role]);
    const found = [
      ...this.#fields(old, now, role, place),
      ...this.#overloads(old.getCallSignatures(), now.getCallSignatures(), role, place),
      ...this.#overloads(constructors(old), constructors(now), role, `new ${place}`),
      ...this.checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
        const twin = this.checker.getIndexInfosOfType(now).find((index) => index.keyType === keyType);
        return twin === undefined ? [`${place}[…] is gone`] : this.types(type, twin.type, role, `${place}[…]`);
      }),
    ];
    this.#pending.pop();
    return found;
  }

  /**
   * @param {ts.Type} old
   * @param {ts.Type} now
   * @param {Role} role
   * @param {string} place
   */
  #fields(old, now, role, place) {
    const [before, after] = [fieldsOf(old), fieldsOf(now)];
    const at = (/** @type {ts.Symbol} */ field) => `${place}.${this.checker.symbolToString(field)}`;
    // A program assigns to the fields of an object with methods, such as an element; plain results it only reads.
    const isLive = role === 'result' && old.getProperties().some(({ flags }) => flags & ts.SymbolFlags.Method);
    const found = [];
    for (const [name, field] of before) {
      const twin = after.get(name);
      if (twin === undefined) found.push(`${at(field)} is gone`);
      // Both may inherit a field from the same interface of the DOM.
      if (twin === undefined || (field.valueDeclaration && field.valueDeclaration === twin.valueDeclaration)) continue;
      const [type, other] = [this.checker.getTypeOfSymbol(field), this.checker.getTypeOfSymbol(twin)];
      found.push(...this.types(type, other, role, at(field)));
      if (role === 'result' && isWritable(field) && !isWritable(twin)) found.push(`${at(field)} has become read-only`);
      if (isLive && isWritable(field)) found.push(...this.types(type, other, 'input', at(field)));
    }
    for (const [name, field] of role === 'input' ? after : []) {
      if (isRequired(field) && !isRequired(before.get(name))) found.push(`${at(field)} has become required`);
    }
    return found;
  }

  /**
   * Each old signature needs a new one that fits.
   * @param {readonly ts.Signature[]} old
   * @param {readonly ts.Signature[]} now
   * @param {Role} role
   * @param {string} place
   */
  #overloads(old, now, role, place) {
    return old.flatMap((signature) => {
      const tried = now.map((twin) => this.#signatures(signature, twin, role, place));
      return tried.sort((a, b) => a.length - b.length)[0] ?? [`${place}() is gone`];
    });
  }

  /**
   * As a result, a function is called by the program; as an input, by the library.
   * @param {ts.Signature} old
   * @param {ts.Signature} now
   * @param {Role} role
   * @param {string} place
   */
  #signatures(old, now, role, place) {
    const found = this.types(old.getReturnType(), now.getReturnType(), role, `the result of ${place}()`);
    const at = (/** @type {ts.Symbol} */ parameter) => `the parameter ${parameter.name} of ${place}()`;
    for (const [index, parameter] of old.parameters.entries()) {
      const twin = now.parameters[index];
      if (twin === undefined) {
        found.push(`${at(parameter)} is gone`);
        continue;
      }
      const [type, other] = [this.checker.getTypeOfSymbol(parameter), this.checker.getTypeOfSymbol(twin)];
      found.push(...this.types(type, other, OPPOSITE[role], at(parameter)));
      const [bound, otherBound] = [type.getConstraint(), other.getConstraint()];
      if (type.isTypeParameter() && bound && otherBound) {
        found.push(...this.types(bound, otherBound, OPPOSITE[role], at(parameter)));
      }
    }
    for (const [index, parameter] of role === 'result' ? now.parameters.entries() : []) {
      if (isRequired(parameter) && !isRequired(old.parameters[index]))
        found.push(`${at(parameter)} has become required`);
    }
    return found;
  }
}

/**
 * @param {ts.Type} type
 * @returns {type is ts.TypeReference}
 */
function isReference(type) {
  return 'objectFlags' in type && Boolean(Number(type.objectFlags) & ts.ObjectFlags.Reference);
}

/** @param {ts.Declaration | undefined} declaration */
function modifiers(declaration) {
  return declaration === undefined ? ts.ModifierFlags.None : ts.getCombinedModifierFlags(declaration);
}

/** @param {ts.Declaration | undefined} declaration */
function isPublic(declaration) {
  return !(modifiers(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);
}

/** @param {ts.Type} type */
function constructors(type) {
  return type.getConstructSignatures().filter(({ declaration }) => isPublic(declaration));
}

/** @param {ts.Type} type */
function fieldsOf(type) {
  const fields = type.getProperties().filter(({ valueDeclaration }) => isPublic(valueDeclaration));
  return new Map(fields.map((field) => [field.escapedName, field]));
}

/** @param {ts.Symbol} field */
function isWritable({ flags, valueDeclaration }) {
  if (flags & ts.SymbolFlags.Accessor) return Boolean(flags & ts.SymbolFlags.SetAccessor);
  return Boolean(flags & ts.SymbolFlags.Property) && !(modifiers(valueDeclaration) & ts.ModifierFlags.Readonly);
}

/** @param {ts.Symbol | undefined} symbol a field or a parameter */
function isRequired(symbol) {
  if (symbol === undefined) return false;
  const { flags, valueDeclaration: node } = symbol;
  return node && ts.isParameter(node)
    ? !node.questionToken && !node.dotDotDotToken
    : !(flags & ts.SymbolFlags.Optional);
}
