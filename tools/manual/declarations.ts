/** Reads declarations and their doc comments from the sources. */

import { readFileSync } from 'node:fs';
import type { ESTree } from 'vite';
import { Source } from '../tidy/source';

export interface Member {
  readonly name: string;
  readonly doc: string;
  readonly type: ESTree.TSType;
}

export const readSource = (path: string): Source => new Source(path, readFileSync(path, 'utf8'));

/** The doc comment just before a node, as one line. Empty if there is none. */
export function docOf({ comments, text }: Source, { start }: ESTree.Span): string {
  const comment = comments.findLast(({ end }) => end <= start);
  const isAdjacent = comment?.value.startsWith('*') && /^[\s|(]*$/.test(text.slice(comment.end, start));
  return comment && isAdjacent ? comment.value.replace(/^\*|\n\s*\*/g, '').trim() : '';
}

/** The properties of an interface or a type literal. */
export function membersOf(source: Source, signatures: readonly ESTree.TSSignature[]): Member[] {
  return signatures.flatMap((member) =>
    member.type === 'TSPropertySignature' && member.key.type === 'Identifier' && member.typeAnnotation
      ? { name: member.key.name, doc: docOf(source, member), type: member.typeAnnotation.typeAnnotation }
      : [],
  );
}

export const textOf = ({ text }: Source, { start, end }: ESTree.Span): string => text.slice(start, end);
