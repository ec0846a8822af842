/** Reads "do the same on node2". */

import type { Part } from '../build/command';
import type { Cast } from './cast';
import { ALSO, directionIn } from './directions';
import type { Entry } from './entries';

type Step = Pick<Entry, 'line' | 'hosts'>;

/** With a word such as "also", these speak of work, and not of what a machine has or shows. */
const WORK =
  /\b(?:repeat\w*|likewise|ditto|same (?:\w+ )?(?:commands|steps)|(?:do|run|apply|perform|execute|type) (?:the same|it|this|these|them|that|all|the above))\b.*\b(?:on|for|to)\b|^\W*(?:the )?same (?:on|for)\b|\b(?:needs?|gets?) the same\W*$|(?:\w|노드|서버|호기) ?(?:에서|에)?도 [^.]*(?:반복|동일|똑같|같은|같이|마찬가지|(?:실행|수행|진행|적용|설치|설정)(?![되된됩]))|(?:나머지|다른) [^.]*(?:반복|동일)/i;
const LOOKS_AHEAD = /^#|:\s*$|\b(?:following|below)\b|다음 (?:명령|작업)|다음[을과]|아래|[는은한]지 (?:확인|봅)/i;
const LOOKS_BACK =
  /\b(?:repeat|do the same|above|previous)\b|위의? |앞의|반복|(?:같은|동일한) (?:작업|과정|명령)|^\s*\d+[.)] \S+(?: 노드)?(?:에서)?도 /i;
const ONLY_LAST = /^[^.]*(\b(this|that|last) (command|step|line)|(이|마지막) (명령|단계))/i;
const NEW_STEP = /^\s*(#+|\d+[.)]) /m;

const asksToRepeat = (words: string) => ALSO.test(words) && WORK.test(words.replaceAll('\n', ' '));

/** The sentence after a block that has that block repeated, unless it introduces the next one. */
export function repeatSentence(following: string): string {
  const [paragraph = ''] = following.trim().split(/\n\s*\n|\n(?=#|\d+[.)] )/);
  const sentences = paragraph.split(/(?<=\D\.|\w\d\.)\s/);
  const isAboutLast = (sentence: string, at: number) => {
    // A remark in brackets belongs to the words before it.
    const words = sentence.replace(/(?<=\S) ?\([^)]*\)/g, '');
    if (!asksToRepeat(words) || LOOKS_AHEAD.test(words)) return false;
    if (NEW_STEP.test(paragraph)) return at === 0 && LOOKS_BACK.test(words);
    return at === 0 || !following.trim().endsWith(paragraph);
  };
  return sentences.find(isAboutLast) ?? '';
}

function repeatedOn(sentence: string, cast: Cast): readonly string[] {
  return (
    (/other|remaining|나머지|다른/.test(sentence) ? undefined : directionIn(sentence, cast)?.machines) ?? cast.nodes
  );
}

/**
 * The further machines for the entry or the file's text at each line. "Repeat on the others" reaches back to the words or the prompt that sent the reader to one
 * machine, if no heading or numbered step lies between.
 */
export function furtherMachines(
  byPart: ReadonlyMap<Part, readonly Entry[]>,
  cast: Cast,
): Map<number, readonly string[]> {
  const further = new Map<number, readonly string[]>();
  let visit: Step[] | undefined;
  let block: readonly Step[] = [];
  for (const [part, entries] of byPart) {
    if (part.kind === 'code') {
      const steps = entries.length > 0 ? entries : [{ line: part.line, hosts: [] }];
      visit?.push(...steps);
      block = entries.length > 0 ? steps : [...block, ...steps];

      const remark = entries.at(-1)?.output.findLast(Boolean) ?? '';
      if (asksToRepeat(remark) && directionIn(remark, cast))
        for (const { line, hosts } of entries)
          if (hosts.join() === entries.at(-1)?.hosts.join()) further.set(line, repeatedOn(remark, cast));
      continue;
    }

    const prose = part.lines.join('\n');
    const sentence = repeatSentence(prose);
    if (sentence) {
      const reached = (!ONLY_LAST.test(prose) && visit) || block;
      const elsewhere = reached.findLastIndex(
        ({ hosts }) =>
          hosts.length > 0 && hosts.join() !== reached.findLast((each) => each.hosts.length > 0)?.hosts.join(),
      );
      for (const entry of reached.slice(elsewhere + 1)) further.set(entry.line, repeatedOn(sentence, cast));
    }

    if (NEW_STEP.test(prose)) block = [];

    const stated = directionIn(prose, cast);
    if (stated || sentence || NEW_STEP.test(prose)) visit = stated?.machines.length === 1 ? [] : undefined;
  }
  return further;
}
