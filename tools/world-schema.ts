import { resolve } from 'node:path';
import { API, type Checker, SymbolFlags, type Type, TypeFlags, type TypeReference } from 'typescript/async';
import type { Shape } from '../src/simulation/validation/shape';

/**
 * Fields whose literal values are enforced: they select code paths, and only the simulator sets them. Other literal
 * types may hold what a student wrote into a configuration file, so any text is accepted there.
 */
const TAGS = new Set(['kind', 'driver', 'state', 'phase', 'power', 'distribution']);

/** The text of the schema that world files are validated with, derived from the types `World` and `EventMap`. */
export async function worldSchema(): Promise<string> {
  // The synchronous API hangs under Wine.
  const api = new API({ cwd: resolve('.') });
  try {
    const config = resolve('tsconfig.json');
    const project = (await api.createSnapshot({ openProjects: [config] })).getConfiguredProject(config);
    if (!project) throw new Error(`cannot open ${config}`);
    const { checker, program } = project;
    const exported = async (file: string, name: string): Promise<Type> => {
      const source = await program.getSourceFile(resolve(file));
      const module = source && (await checker.getSymbolAtLocation(source));
      const symbol = module && (await checker.getMemberInModuleExports(module, name));
      if (!symbol) throw new Error(`${file} does not export ${name}`);
      return checker.getDeclaredTypeOfSymbol(symbol);
    };
    const converter = new ShapeConverter(checker, await exported('src/world/history.ts', 'StoredHistoryEntry'));
    await converter.shapeOf(await exported('src/world/world.ts', 'World'));
    const kinds = (await checker.getPropertiesOfType(await exported('src/kernel/events.ts', 'EventMap')))
      .filter(({ declarations }) => !declarations.every(({ path }) => path.endsWith('.test.ts')))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    const events = new Map<string, Shape>();
    for (const kind of kinds)
      events.set(kind.name, await converter.shapeOf((await checker.getTypeOfSymbol(kind)) as Type));
    return `{\n  "types": ${print(converter.definitions)},\n  "events": ${print(events)}\n}\n`;
  } finally {
    await api.close();
  }
}

/** One entry a line, so that a change of a type is a readable diff. */
function print(entries: Iterable<readonly [string, Shape]>): string {
  const lines = [...entries].map(([name, shape]) => `    ${JSON.stringify(name)}: ${JSON.stringify(shape)}`);
  return `{\n${lines.sort().join(',\n')}\n  }`;
}

/** Goes by the flags, because each question to the checker is a round trip to another process. */
async function acceptsUndefined(type: Type): Promise<boolean> {
  const members = type.isUnionType() ? await type.getTypes() : [type];
  return members.some(
    ({ flags }) => flags & (TypeFlags.Undefined | TypeFlags.Void | TypeFlags.Any | TypeFlags.Unknown),
  );
}

class ShapeConverter {
  readonly definitions = new Map<string, Shape>();
  readonly #names = new Map<number, string>();

  constructor(
    readonly checker: Checker,
    /** What is accepted for a `HistoryEntry`, whose kinds differ between releases. */
    readonly storedEntry: Type,
  ) {}

  async shapeOf(type: Type, isTag = false): Promise<Shape> {
    const known = this.#names.get(type.id);
    if (known) return known;

    const { checker } = this;
    if (type.isUnionType()) return this.#union(await type.getTypes(), isTag);
    if (type.flags & (TypeFlags.Any | TypeFlags.Unknown | TypeFlags.Never)) return 'any';
    if (type.isStringLiteralType() && isTag) return { values: [type.value] };
    if (type.flags & TypeFlags.StringLike) return 'string';
    if (type.flags & TypeFlags.NumberLike) return 'number';
    if (type.flags & TypeFlags.BooleanLike) return 'boolean';
    if (type.flags & TypeFlags.Null) return 'null';
    if (await checker.isArrayLikeType(type)) {
      const items = await checker.getTypeArguments(type as TypeReference);
      return { list: await this.#union(items, false), ...(items.length > 1 && { length: items.length }) };
    }
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection)))
      throw new Error(`a world cannot hold ${await checker.typeToString(type)}`);
    const [index] = await checker.getIndexInfosOfType(type);
    return index ? { map: await this.shapeOf(index.valueType) } : this.#object(type);
  }

  async #union(members: readonly Type[], isTag: boolean): Promise<Shape> {
    const present = members.filter(({ flags }) => !(flags & TypeFlags.Undefined));
    if (isTag && present.every((member) => member.isStringLiteralType()))
      return { values: present.map(({ value }) => value) };
    const shapes: Shape[] = [];
    // One at a time, because definitions are named in the order in which they are met.
    for (const member of present) shapes.push(await this.shapeOf(member));
    const distinct = [...new Map(shapes.map((shape) => [JSON.stringify(shape), shape])).values()];
    return distinct.length === 1 ? (distinct[0] as Shape) : { anyOf: distinct };
  }

  /** Named types become definitions, which also ends recursion. */
  async #object(type: Type): Promise<Shape> {
    let name = await this.checker.typeToString(type);
    if (!/^\w+$/.test(name)) return this.#fields(type);
    while (this.definitions.has(name)) name += '_';
    this.#names.set(type.id, name);
    this.definitions.set(name, 'any');
    this.definitions.set(name, await this.#fields(type));
    return name;
  }

  async #fields(type: Type): Promise<Shape> {
    const required: Record<string, Shape> = {};
    const optional: Record<string, Shape> = {};
    // Tags come first, so that the alternatives of a union are told apart before their contents are walked.
    // The checker's own order varies from run to run.
    const fields = (await this.checker.getPropertiesOfType(type)).toSorted(
      (a, b) => Number(TAGS.has(b.name)) - Number(TAGS.has(a.name)) || (a.name < b.name ? -1 : 1),
    );
    const fieldTypes = await this.checker.getTypeOfSymbol(fields);

    for (const [at, field] of fields.entries()) {
      const fieldType = fieldTypes[at] as Type;
      if (fieldType.flags & (TypeFlags.Undefined | TypeFlags.Never)) continue;
      // JSON drops a field that is undefined.
      const mayBeAbsent = field.flags & SymbolFlags.Optional || (await acceptsUndefined(fieldType));
      const isHistory = field.name === 'history' && field.declarations.some(({ path }) => path.endsWith('/world.ts'));
      (mayBeAbsent ? optional : required)[field.name] = isHistory
        ? { list: await this.shapeOf(this.storedEntry) }
        : await this.shapeOf(fieldType, TAGS.has(field.name));
    }
    return Object.keys(optional).length > 0 ? { required, optional } : { required };
  }
}
