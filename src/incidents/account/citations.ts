/** The evidence of a statement or an event, as the reader gets it. */

import { baseName } from '../../machine/files';
import type { Source } from '../evidence/source';
import { isUnnamed } from '../logs/writer';
import { printable } from '../problems';
import type { Secrets } from '../secrets';
import type { Step } from '../step';
import { CITATIONS_MAX, type Statement } from './statement';
import type { Section } from './summary';

/** A line of a log, or an input. */
export interface Citation {
  readonly file: string;
  /** Null for a whole file. */
  readonly line: number | null;
  /** NaN for a line without a time, which is not in the merged log. */
  readonly time: number;
  /** The node that logged it, or the input's DC. */
  readonly node: string;
  /** The masked line, or the input's name. */
  readonly text: string;
  /** Null for a line. */
  readonly step: number | null;
}

export interface CitedStatement extends Omit<Statement, 'sources'> {
  readonly evidence: readonly Citation[];
}

export interface CitedSection extends Omit<Section, 'statements'> {
  readonly statements: readonly CitedStatement[];
}

const REFERENCES_MAX = 3;

/** Returns a function that cites sources. Logs repeat themselves, so the citations of equal lines share their text. */
export function citer(steps: readonly Step[], secrets: Secrets): (sources: readonly Source[]) => Citation[] {
  const texts = new Map<string, string>();
  const masked = (text: string) => {
    const shared = texts.get(text) ?? secrets.mask(text);
    texts.set(text, shared);
    return shared;
  };
  return (sources) =>
    [...new Set(sources)].slice(0, CITATIONS_MAX).map((source) => {
      if (typeof source === 'number') {
        const { file, time, dc, name } = steps[source] as Step;
        return { file, line: null, time, node: dc ?? '', text: name, step: source };
      }
      const { file, line, time, node, daemon, text } = source;
      return {
        file: printable(file),
        line: line || null,
        time,
        node: printable(node),
        text: masked(`${daemon}: ${text}`),
        step: null,
      };
    });
}

/** The first few, short: `node2 journal.log:412; pe-warn-0`. */
export function referencesOf(evidence: readonly Citation[]): string {
  const references = evidence.slice(0, REFERENCES_MAX).map(({ file, line, node, text, step }) => {
    if (step !== null) return text;
    return line === null
      ? baseName(file)
      : `${!node || isUnnamed(node) ? '' : `${node} `}${baseName(file).replace('.extract.txt', '')}:${line}`;
  });
  return [...new Set(references)].join('; ');
}
