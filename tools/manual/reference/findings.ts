import type { ESTree } from 'vite';
import { docOf, membersOf, readSource, textOf } from '../declarations';
import { codes, page, table } from '../markdown';

export function findingsPage(): string {
  const source = readSource('src/analysis/stress/finding.ts');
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
      if (type.type === 'TSUnionType') unions.set(id.name, type.types.map(rowOf));
    },
  });
  const tableOf = (union: string) => {
    const rows = unions.get(union);
    if (!rows) throw new Error(`${source.path} has no union ${union}`);
    return table(['kind', 'fields', 'meaning'], rows);
  };
  return page('Findings of the stress test', [
    tableOf('StressSymptom'),
    '## Single points of failure',
    tableOf('SinglePoint'),
  ]);
}
