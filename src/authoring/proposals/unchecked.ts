/** Lists what a solution sets and no proposed goal checks directly. */
import { selectorIn } from '../../lab/grading/state';
import { readCommandLine } from '../../shell/bash/command-line';
import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import { opensCrm } from '../chooser/crm-session';
import type { ChosenGoal } from './goal-of';
import type { Unchecked } from './proposal';
import type { Demanded } from './state-chooser';
import { stateGoals } from './state-goals';

const tokensOf = (text: string) =>
  (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map((token) => token.replace(/^0(?=\d)/, ''));

/** `-y` takes no value. */
const SHORT_OPTION = /^-[a-xzA-Z]$/;

/** Subcommands are plain words in the middle. Whatever else pcs is given without a name is in the state. */
function isValue(word: string, at: number, words: readonly string[]): boolean {
  if (at === 0 || /[$`]|^(id=|--wait)/.test(word)) return false;
  // What a script of sed writes shows in its file.
  if (words[0] === 'sed') return false;
  if (word.includes('=')) return true;
  if (words[0] === 'pcs' || words[0] === 'crm' || word.startsWith('-')) return false;
  return /[^a-z-]/.test(word) || SHORT_OPTION.test(words[at - 1] ?? '');
}

/** The values in a command, each with its option, and in the lines that it types into a program. */
function valuesIn(command: string): string[] {
  const input = /^(?!cat|tee)\S.*<<.*\n([\s\S]*)\n/.exec(command)?.[1]?.split('\n') ?? [];
  const commands = [
    ...readCommandLine(command).commands.map((words) => words.map(({ text }) => text)),
    ...input.map((line) => [...(opensCrm(command) ? ['crm'] : []), ...line.trim().split(/\s+/)]),
  ];
  return commands.flatMap((words) =>
    words.flatMap((word, at) => {
      const option = words[at - 1] ?? '';
      if (!isValue(word, at, words)) return [];
      return SHORT_OPTION.test(option) ? `${option} ${word}` : word;
    }),
  );
}

/** A value is one setting on all machines, now and after a reboot. A file's lines go together. */
const settingOf = ({ subject, key }: Demanded) =>
  `${selectorIn(subject) ?? ''} ${key.replace(/ permanent$|(?<=^file \S+ line) .*/, '')}`;

/** A goal for each value that `goals` leave open. */
export function offeredGoals(changes: readonly Demanded[], goals: readonly ChosenGoal[]): ChosenGoal[] {
  const open = changes.filter(({ key }) => !goals.some(({ name }) => key.split(' ').includes(`quorum.${name}`)));

  return [...Map.groupBy(open, settingOf)].flatMap(([setting, alike]) =>
    stateGoals(alike, []).map((goal) => ({ ...goal, name: `value ${setting}` })),
  );
}

/**
 * The state knows only so many topics. So a typed value is listed too, unless it shows in a goal or in the state.
 * `unnoticed` are the steps that are reported as a whole.
 */
export function uncheckedValues(
  steps: readonly ScriptStep[],
  goals: readonly ChosenGoal[],
  changes: readonly Demanded[],
  unnoticed: readonly ScriptStep[],
): Unchecked[] {
  const asked = goals.map(({ goal }) => goal);
  const known = new Set([
    'dev',
    ...tokensOf(JSON.stringify([asked, changes.map((each) => [each.label, each.key, each.value])])),
  ]);
  const hasTokens = (text: string) => tokensOf(text).every((token) => known.has(token));
  // A goal asks for an option that is switched on by its name alone.
  const isKnown = (word: string) =>
    hasTokens(word.replace(/^-\w |^[\w.-]+=/, '')) || hasTokens(word.replace(/=(1|true|yes|on)$/, ''));

  return [...Map.groupBy(steps, ({ line }) => line)].flatMap(([line, own]) => {
    const typed = own
      .filter((step) => !isDirective(step) && !unnoticed.includes(step))
      .flatMap(({ command }) => valuesIn(command).filter((text) => !isKnown(text)));
    const values = [...new Set(typed)].join(' · ');

    return values ? { line, values: { ko: `입력한 값은 ${values}입니다.`, en: `The command gives ${values}.` } } : [];
  });
}
