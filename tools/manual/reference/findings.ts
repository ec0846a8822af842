import type { ESTree } from 'vite';
import { docOf, membersOf, readSource, textOf } from '../declarations';
import { codes, page, table } from '../markdown';

/** The rows of a union's variants. A variant that only names another union has none. */
function rowsOf(path: string, union: string): string[][] {
  const source = readSource(path);
  const literalsIn = (type: ESTree.TSType): ESTree.TSTypeLiteral[] => {
    if (type.type === 'TSParenthesizedType') return literalsIn(type.typeAnnotation);
    if (type.type === 'TSIntersectionType') return type.types.flatMap(literalsIn);
    return type.type === 'TSTypeLiteral' ? [type] : [];
  };
  const rowOf = (variant: ESTree.TSType) => {
    const [kind, ...fields] = literalsIn(variant).flatMap(({ members }) => membersOf(source, members));
    const kinds = (kind && textOf(source, kind.type).match(/[\w-]+/g)) ?? [];
    return [codes(kinds), codes(fields.map(({ name }) => name)), docOf(source, variant)];
  };
  const unions = new Map<string, string[][]>();
  source.visit({
    TSTypeAliasDeclaration({ id, typeAnnotation: type }) {
      if (type.type === 'TSUnionType')
        unions.set(id.name, type.types.filter((variant) => literalsIn(variant).length > 0).map(rowOf));
    },
  });
  const rows = unions.get(union);
  if (!rows) throw new Error(`${source.path} has no union ${union}`);
  return rows;
}

const FINDING = 'src/analysis/stress/finding.ts';
const COLUMNS = ['kind', 'fields', 'meaning'];

export const findingsPage = (): string =>
  page('Findings of the stress test', [
    table(COLUMNS, [
      ...rowsOf(FINDING, 'StressSymptom'),
      ...rowsOf('src/analysis/clients/workload.ts', 'ClientSymptom'),
    ]),
    '## Single points of failure',
    table(COLUMNS, rowsOf(FINDING, 'SinglePoint')),
  ]);
