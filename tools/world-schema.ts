import { resolve } from 'node:path';
import { API, type Checker, SymbolFlags, type Type, TypeFlags, type TypeReference } from 'typescript/unstable/sync';
import type { Shape } from '../src/simulation/validation/shape';

/**
 * Fields whose literal values are enforced: they select code paths, and only the simulator sets them. Other literal
 * types may hold what a student wrote into a configuration file, so any text is accepted there.
 */
const TAGS = new Set(['kind', 'driver', 'state', 'phase', 'power', 'distribution']);

/** The text of the schema that world files are validated with, derived from the types `World` and `EventMap`. */
export function worldSchema(): string {
  const api = new API({ cwd: resolve('.') });
  try {
    const config = resolve('tsconfig.json');
    const project = api.updateSnapshot({ openProjects: [config] }).getProject(config);
    if (!project) throw new Error(`cannot open ${config}`);
    const { checker, program } = project;
    const exported = (file: string, name: string): Type => {
      const source = program.getSourceFile(resolve(file));
      const module = source && checker.getSymbolAtLocation(source);
      const symbol = module && checker.getMemberInModuleExports(module, name);
      if (!symbol) throw new Error(`${file} does not export ${name}`);
      return checker.getDeclaredTypeOfSymbol(symbol);
    };
    const converter = new ShapeConverter(checker);
    converter.shapeOf(exported('src/world/world.ts', 'World'));
    const events = checker
      .getPropertiesOfType(exported('src/kernel/events.ts', 'EventMap'))
      .filter(({ declarations }) => !declarations.every(({ path }) => path.endsWith('.test.ts')))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((event) => [event.name, converter.shapeOf(checker.getTypeOfSymbol(event) as Type)] as const);
    return `{\n  "types": ${print(converter.definitions)},\n  "events": ${print(events)}\n}\n`;
  } finally {
    api.close();
  }
}

/** One entry a line, so that a change of a type is a readable diff. */
function print(entries: Iterable<readonly [string, Shape]>): string {
  const lines = [...entries].map(([name, shape]) => `    ${JSON.stringify(name)}: ${JSON.stringify(shape)}`);
  return `{\n${lines.sort().join(',\n')}\n  }`;
}

class ShapeConverter {
  readonly definitions = new Map<string, Shape>();
  readonly #names = new Map<number, string>();

  constructor(readonly checker: Checker) {}

  shapeOf(type: Type, isTag = false): Shape {
    const { checker } = this;
    if (type.isUnionType()) return this.#union(type.getTypes(), isTag);
    if (type.flags & (TypeFlags.Any | TypeFlags.Unknown | TypeFlags.Never)) return 'any';
    if (type.isStringLiteralType() && isTag) return { values: [type.value] };
    if (type.flags & TypeFlags.StringLike) return 'string';
    if (type.flags & TypeFlags.NumberLike) return 'number';
    if (type.flags & TypeFlags.BooleanLike) return 'boolean';
    if (type.flags & TypeFlags.Null) return 'null';
    if (checker.isArrayLikeType(type)) {
      const items = checker.getTypeArguments(type as TypeReference);
      return { list: this.#union(items, false), ...(items.length > 1 && { length: items.length }) };
    }
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection)))
      throw new Error(`a world cannot hold ${checker.typeToString(type)}`);
    const [index] = checker.getIndexInfosOfType(type);
    return index ? { map: this.shapeOf(index.valueType) } : this.#object(type);
  }

  #union(members: readonly Type[], isTag: boolean): Shape {
    const present = members.filter(({ flags }) => !(flags & TypeFlags.Undefined));
    if (isTag && present.every((member) => member.isStringLiteralType()))
      return { values: present.map(({ value }) => value) };
    const shapes = present.map((member) => this.shapeOf(member));
    const distinct = [...new Map(shapes.map((shape) => [JSON.stringify(shape), shape])).values()];
    return distinct.length === 1 ? (distinct[0] as Shape) : { anyOf: distinct };
  }

  /** Named types become definitions, which also ends recursion. */
  #object(type: Type): Shape {
    const known = this.#names.get(type.id);
    if (known) return known;
    let name = this.checker.typeToString(type);
    if (!/^\w+$/.test(name)) return this.#fields(type);
    while (this.definitions.has(name)) name += '_';
    this.#names.set(type.id, name);
    this.definitions.set(name, 'any');
    this.definitions.set(name, this.#fields(type));
    return name;
  }

  #fields(type: Type): Shape {
    const required: Record<string, Shape> = {};
    const optional: Record<string, Shape> = {};
    // Tags come first, so that the alternatives of a union are told apart before their contents are walked.
    // The checker's own order varies from run to run.
    const fields = this.checker
      .getPropertiesOfType(type)
      .toSorted((a, b) => Number(TAGS.has(b.name)) - Number(TAGS.has(a.name)) || (a.name < b.name ? -1 : 1));
    for (const field of fields) {
      const fieldType = this.checker.getTypeOfSymbol(field) as Type;
      if (fieldType.flags & (TypeFlags.Undefined | TypeFlags.Never)) continue;
      // JSON drops a field that is undefined.
      const mayBeAbsent =
        field.flags & SymbolFlags.Optional ||
        this.checker.isTypeAssignableTo(this.checker.getUndefinedType(), fieldType);
      (mayBeAbsent ? optional : required)[field.name] = this.shapeOf(fieldType, TAGS.has(field.name));
    }
    return Object.keys(optional).length > 0 ? { required, optional } : { required };
  }
}
