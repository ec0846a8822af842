/** Corrects single settings in a file that is laid out otherwise than the wanted one, and keeps that layout. */
import { quoteIfNeeded, quoteSingle } from '../../shell/bash/quote';
import { distance } from '../../text/nearest';
import { isTypo } from '../edits/tokens';
import { hunksBetween } from './file-updates';

const UPDATES_MAX = 8;

interface Statement {
  readonly line: number;
  readonly text: string;
  readonly words: string;
}

const statementsIn = (content: string): Statement[] =>
  content.split('\n').flatMap((line, at) =>
    (line.replace(/#.*/, '').match(/[^\s;{}]([^;{}]*[^\s;{}])?/g) ?? []).map((text) => ({
      line: at + 1,
      text,
      words: text
        .replaceAll('"', '')
        .split(/[\s=]+/)
        .join(' '),
    })),
  );

const onlyIn = (some: readonly Statement[], others: readonly Statement[]) =>
  some.filter(({ words }) => !others.some((other) => other.words === words));

const nameOf = ({ words }: Statement) => words.split(/[ /]/, 1)[0] as string;

/** Empty if the files differ in single lines only, which are then corrected as lines. */
export function statementUpdates(path: string, present = '', wanted = ''): string[] {
  if (hunksBetween(present, wanted).every(({ old, fresh }) => old.length <= 1 && fresh.length <= 1)) return [];

  const own = statementsIn(present);
  const right = statementsIn(wanted);
  const lacked = onlyIn(right, own);
  const updates = onlyIn(own, right).flatMap((statement) => {
    const [nearest] = lacked
      .filter((other) => nameOf(other) === nameOf(statement) || isTypo(nameOf(other), nameOf(statement)))
      .sort((one, other) => distance(one.words, statement.words) - distance(other.words, statement.words));
    if (!nearest || /[|\\[*^$&]/.test(statement.text + nearest.text)) return [];

    return `sed -i ${quoteSingle(`${statement.line}s|${statement.text}|${nearest.text}|`)} ${quoteIfNeeded(path)}`;
  });
  return updates.slice(0, UPDATES_MAX);
}
