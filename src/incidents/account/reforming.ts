/** A membership that forms again and again, which no single line shows. */

import type { LogLine } from '../logs/parse';
import { lineMessages } from './line-messages';
import { type Statement, statement } from './statement';

const REFORMINGS_MIN = 3;

/** `lines` are of one host. */
function reforming(lines: readonly LogLine[]): Statement[] {
  const formed = lines.filter(({ text }) => /new membership.* was formed\.(?: Members)?$/.test(text));
  const lists = new Set(lines.flatMap(({ text }) => /\] Members\[\d+\].*/.exec(text) ?? []));
  const [first] = formed;
  if (!first || formed.length < REFORMINGS_MIN || lists.size > 1) return [];
  return [
    statement(({ language, nodes }) => lineMessages[language].reformed(nodes([first.node]), formed.length), formed),
  ];
}

export const reformingsIn = (lines: readonly LogLine[]): Statement[] =>
  [...Map.groupBy(lines, ({ node }) => node).values()].flatMap(reforming);
