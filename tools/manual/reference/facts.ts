import type { ESTree } from 'vite';
import { listFolder } from '../../folders';
import { type Member, membersOf, readSource, textOf } from '../declarations';
import { code, page, table } from '../markdown';

const FOLDER = 'src/analysis/facts';

/** The interfaces at which an expression can begin, by the section that lists them. */
const ROOTS = { Variables: 'WorldFacts', 'resource()': 'SelectedResource', 'lvm()': 'LvmFacts' };

interface Fact {
  readonly name: string;
  readonly doc: string;
  readonly type: string;
  /** What stands between this fact's name and those of its parts. */
  readonly joint: string;
  readonly parts: () => Fact[];
}

type Source = ReturnType<typeof readSource>;

function readInterfaces(): (name: string) => Fact[] {
  const interfaces = new Map<string, () => Fact[]>();
  const factsOf = (name: string) => interfaces.get(name)?.() ?? [];

  function shapeOf(source: Source, type: ESTree.TSType): Omit<Fact, 'name' | 'doc'> {
    if (type.type === 'TSTypeOperator') return shapeOf(source, type.typeAnnotation);
    if (type.type === 'TSArrayType') {
      const entry = shapeOf(source, type.elementType);
      return { ...entry, type: `list of ${entry.type}`, joint: `[N]${entry.joint}` };
    }
    if (type.type === 'TSTypeLiteral')
      return { type: 'object', joint: '.', parts: () => membersOf(source, type.members).map(factIn(source)) };
    if (type.type !== 'TSTypeReference')
      return { type: textOf(source, type).replaceAll('|', 'or'), joint: '', parts: () => [] };
    const name = textOf(source, type.typeName);
    const last = type.typeArguments?.params.at(-1);
    if (!last) return { type: 'object', joint: '.', parts: () => factsOf(name) };
    const value = shapeOf(source, last);
    return name === 'Record' ? { ...value, type: `map of ${value.type}`, joint: `.NAME${value.joint}` } : value;
  }

  const factIn =
    (source: Source) =>
    ({ name, doc, type }: Member): Fact => ({ name, doc, ...shapeOf(source, type) });

  /** The facts of `Base`, or of `Pick<Base, 'a' | 'b'>`. */
  function inherited(heritage: string): Fact[] {
    const [, base, picked] = /^Pick<(\w+),(.*)>$/s.exec(heritage) ?? [];
    return base ? factsOf(base).filter(({ name }) => picked?.includes(`'${name}'`)) : factsOf(heritage);
  }

  for (const file of listFolder(FOLDER).filter((name) => !name.endsWith('.test.ts'))) {
    const source = readSource(`${FOLDER}/${file}`);
    source.visit({
      TSInterfaceDeclaration: ({ id, body, extends: bases }) =>
        void interfaces.set(id.name, () => [
          ...bases.flatMap((base) => inherited(textOf(source, base))),
          ...membersOf(source, body.body).map(factIn(source)),
        ]),
    });
  }
  return factsOf;
}

const rowsOf = (prefix: string, facts: readonly Fact[]): string[][] =>
  facts.flatMap(({ name, type, doc, joint, parts }) => [
    [code(prefix + name), type, doc],
    ...rowsOf(prefix + name + joint, parts()),
  ]);

export function factsPage(): string {
  const factsOf = readInterfaces();
  return page('Facts', [
    "What a lab's [conditions](conditions.md) can read.",
    ...Object.entries(ROOTS).flatMap(([title, root]) => [
      `## ${title}`,
      table(['fact', 'type', 'meaning'], rowsOf('', factsOf(root))),
    ]),
  ]);
}
