import { readCommandLine, textOf, type Word } from '../../../shell/bash/command-line';
import type { ScriptStep } from '../../../simulation/scripts/script';
import { type Edit, type Mutant, mutantsOf } from './mutant';

const HAS_OPTIONS =
  /^pcs (constraint|property set|quorum (update|device)|(resource|stonith) (create|update|meta|clone|promotable|defaults|op (add|defaults))) /;

const isOption = (word?: Word) => /^['"]?(?!id=)\w[\w.-]*=./.test(word?.text ?? '');
const without = (first: Word, last = first): Edit => ({ pos: first.pos, end: last.end, text: '' });

/** `op NAME OPTION…` may go on with further operations, and pcs refuses one without options. */
function droppedOperations(words: readonly Word[]): Edit[] {
  const isOperation = (at: number) =>
    /^(monitor|start|stop|promote|demote|notify|reload|migrate_\w+)$/.test(words[at]?.text ?? '') &&
    isOption(words[at + 1]);
  return words.flatMap((word, at) => {
    const before = words[at - 1];
    if (!isOperation(at) || !(before?.text === 'op' || isOption(before))) return [];
    let next = at + 1;
    while (isOption(words[next])) next++;
    return without(before?.text === 'op' && !isOperation(next) ? before : word, words[next - 1]);
  });
}

function droppedIn(words: readonly Word[]): Edit[] {
  const operations = droppedOperations(words);
  const options = words.flatMap((word, at): Edit | [] => {
    if (!isOption(word)) return [];
    // An empty value brings back the default. pcs needs --force for that if the property isn't set.
    if (words[1]?.text === 'property') return { ...word, text: word.text.replace(/^['"]?([^=]+=).*/, '$1 --force') };
    const before = words[at - 1] as Word;
    if (isOption(before) || isOption(words[at + 1])) return without(word);
    if (operations.some(({ end }) => end === word.end)) return [];
    return without(before.text === 'meta' ? before : word, word);
  });
  return [...options, ...operations];
}

/** The solution with one option or operation left to its default. */
export const droppedOptions = (steps: readonly ScriptStep[]): Mutant[] =>
  mutantsOf(steps, (line) =>
    readCommandLine(line).commands.flatMap((words) => (HAS_OPTIONS.test(textOf(words)) ? droppedIn(words) : [])),
  );
