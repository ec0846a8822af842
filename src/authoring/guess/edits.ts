/** Finds what the reader is to write, once a command has opened an editor. */
import type { Edit, Part } from '../build/command';
import { type Entry, OUTPUT } from './entries';

export interface ShownEdit extends Edit {
  /** The author's lines, with their ellipses and remarks. */
  readonly shown: readonly string[];
}

type Stretch = readonly [Part, readonly Entry[]];

/** Ellipses and the editor's keys. */
const NO_TEXT = /^\s*([.\s]{3,}|…|\W*(snip|생략|중략)\W*|:(wq|x)!?|\^D)\s*$/;
/** An editor's line number before a setting, and the author's remark after it. */
const ANNOTATIONS = /^\s*\d+:?\s+(?=[\w.-]+ ?=)|(?<=^[\s\d:]*[\w.-]+ ?= ?(?:"[^"]*"|[^\s"']+))\s+(?:#|<-|←|\/\/).*/g;
/** "a=1 -> 2" and "a=1 -> a=2" */
const OLD_VALUE = /^(\s*([\w.-]+) ?= ?)\S+ +(?:-+>|=+>|→) +(?:\2 ?= ?)?(?=[!-~]+\s*$)/;
export const CHANGED_TO =
  /^\W*(?:(?:and )?(?:change|replace) (?:it|them|this) )?(?:to|with|after|변경 ?후|수정 ?후)\W*$/i;

export const proseOf = (stretch?: Stretch): string =>
  stretch?.[0].kind === 'prose' ? stretch[0].lines.join('\n') : '';

export const isFileText = (stretch?: Stretch): boolean =>
  stretch?.[0].kind === 'code' && stretch[1].length === 0 && !OUTPUT.test(stretch[0].info);

const hasText = (lines: readonly string[]) => lines.some((line) => /^\s*[^\s#]/.test(line));

/** Two blocks may be the old lines and the new ones. Neither is written then, and the author is asked. */
function blockIn(following: readonly Stretch[]): Part | undefined {
  const [first, between, next] = following.slice(isFileText(following[0]) ? 0 : 1);
  const hasRival = isFileText(next) || CHANGED_TO.test(proseOf(between));
  return isFileText(first) && !hasRival ? first?.[0] : undefined;
}

export function shownEdit(path: string, shown: readonly string[]): ShownEdit {
  const lines = shown
    .filter((line) => !line.trim() || !NO_TEXT.test(line))
    .map((line) => line.replace(OLD_VALUE, '$1').replace(ANNOTATIONS, '').trimEnd())
    .join('\n')
    .trim()
    .split('\n');
  return { path, lines, shown, isExcerpt: shown.some((line) => /\.{3}|…|snip|[생중]략/.test(line)) };
}

/** `entry` opens `path`, and is in the stretch at `at`. */
export function editOf(path: string, entry: Entry, stretches: readonly Stretch[], at: number): ShownEdit | undefined {
  if (hasText(entry.output)) return shownEdit(path, entry.output);

  const following = stretches[at]?.[1].at(-1) === entry ? stretches.slice(at + 1, at + 5) : [];
  const lines = blockIn(following)?.lines ?? [];
  return hasText(lines) ? shownEdit(path, lines) : undefined;
}
