import type { Translated } from '../../../text/translated';
import type { Effect } from '../fact';
import { principal } from '../principal';
import { describeEffects } from '../wording/describe';
import { shortened } from '../wording/statement';
import { type Change, storedValues } from './change';

const SENTENCES_MAX = 4;

/** Another change says that the file was deleted or replaced. */
const isLostAspect = ({ key, now }: Change) => now === false && /^file .* (size|link)$/.test(key);

/** The changed lines of one file become one edit. */
function merged(alike: readonly [Change, ...Change[]]): Effect {
  const [first] = alike;
  if (!first.key.endsWith(' content')) return first;

  // Without a line that both sides share, a file that only lost lines would be called empty.
  const textOf = (lines: readonly unknown[]) => ['#', ...lines.filter(Boolean)].join('\n');
  return { ...first, ...storedValues(textOf(alike.map(({ was }) => was.now)), textOf(alike.map(({ now }) => now))) };
}

function rawSentence({ part, subject, key, now }: Change): Translated {
  const place = part === 'cib' ? 'CIB' : subject;
  if (part === 'disk') {
    const disk = key.replace(/^disk | content$/g, '');
    return { en: `${place}: the disk ${disk} was written to.`, ko: `${place}: ${disk} 디스크에 기록했습니다.` };
  }

  const name = shortened(key);
  const value = shortened(String(now));
  if (now === true || key.endsWith(`.${now}`))
    return { en: `${place}: ${name} was added.`, ko: `${place}: ${name} 항목이 추가되었습니다.` };

  return now === false
    ? { en: `${place}: ${name} is no longer set.`, ko: `${place}: ${name} 설정이 없어졌습니다.` }
    : { en: `${place}: ${name} is ${value}.`, ko: `${place}: ${name} 값이 ${value}입니다.` };
}

/** A few sentences about the changes of one command, the most telling first. */
export function describeChanges(changes: readonly Change[]): Translated[] {
  const things = [...Map.groupBy(changes, ({ subject, key }) => `${subject} ${key}`).values()];
  const isRaw = ([{ part }]: readonly [Change, ...Change[]]) => part === 'disk' || part === 'cib' || part === 'field';

  const effects = things.filter((each) => !isRaw(each) && !isLostAspect(each[0])).map(merged);
  const main = principal(effects);
  const sentences = [
    ...describeEffects(main.length > 0 ? main : effects),
    ...things.filter(isRaw).map(([first]) => rawSentence(first)),
  ];
  if (sentences.length <= SENTENCES_MAX) return sentences;

  const shown = sentences.slice(0, SENTENCES_MAX - 1);
  const more = sentences.length - shown.length;
  return [...shown, { en: `There are ${more} more changes.`, ko: `그 밖의 변경이 ${more}건 있습니다.` }];
}
