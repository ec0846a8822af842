import type { Translated } from '../../../text/translated';
import type { Value } from '../../grading/state/entries';
import type { Effect } from '../fact';
import { pathIn } from '../files';
import { shortened, statementOf } from './statement';

const linesOf = (content: Value) => String(content || '').match(/\S.*/g) ?? [];
const withoutComments = (lines: readonly string[]) => lines.filter((line) => !/^#(?!!)/.test(line)).join('\n');

function onlyIn(lines: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others);
  return lines.filter((line) => !known.has(line));
}

export const isCommentEdit = ({ key, now, was }: Effect): boolean =>
  /^file \/etc\/.* content$/.test(key) && withoutComments(linesOf(was.now)) === withoutComments(linesOf(now));

/** Whether another copy of the file has the lines that an edit added, and none that it removed. */
export function hasEdit(content: Value, { now, was }: Effect): boolean {
  const lines = new Set(linesOf(content));
  const added = onlyIn(linesOf(now), linesOf(was.now));
  const removed = onlyIn(linesOf(was.now), linesOf(now));

  return added.every((line) => lines.has(line)) && !removed.some((line) => lines.has(line));
}

/** A change to a file's text that no setting stands for. */
export function editStatement(effect: Effect): Translated {
  const { key, now, was, unreadBy } = effect;
  const path = pathIn(key);
  const old = linesOf(was.now);
  const present = linesOf(now);
  if (present.length === 0) return statementOf(key, now);

  if (isCommentEdit(effect))
    return { en: `only comments or spacing changed in ${path}`, ko: `${path} 파일에서 주석이나 공백만 바뀌었습니다` };
  if (unreadBy)
    return {
      en: `${path} changed, but ${unreadBy} reads the same settings as before`,
      ko: `${path} 파일은 바뀌었지만 ${unreadBy}에 적용되는 설정은 그대로입니다`,
    };

  const added = onlyIn(present, old);
  const changed = added.length > 0 ? added : onlyIn(old, present);
  const line = shortened(changed[0] ?? '');
  const isQuotable = changed.length === 1 && line.length <= 100 && !/\p{C}/u.test(line);
  if (!isQuotable) return { en: `the content of ${path} changed`, ko: `${path} 파일의 내용이 바뀌었습니다` };

  if (added.length > 0)
    return { en: `${path} has the new line "${line}"`, ko: `${path} 파일에 "${line}" 줄이 생겼습니다` };
  return { en: `${path} no longer has the line "${line}"`, ko: `${path} 파일에서 "${line}" 줄이 없어졌습니다` };
}
