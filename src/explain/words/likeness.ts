import { pcsForm } from '../../simulation/scripts/pcs-form';
import { isCommand, type Line } from '../work/line';
import { saveOf } from '../work/saves';
import { isTypo, overwrittenBy, pathsIn, settingOf, type Token, verbOf, wordsOf } from './tokens';

/** From this likeness on, two commands with the same verb are taken for the same step. */
const CLOSE = 0.6;

const LOCAL = /^pcs (cluster (start|stop|enable|disable|kill|destroy)|booth|qdevice|client|host|quorum unblock)\b/;

/** Whether a line does the same on any node of the cluster. */
export function isClusterWide(line: Line): boolean {
  const command = pcsForm(line.command);
  return (
    /^(pcs|crm_\w+|cibadmin|lab) /.test(command) &&
    !/^pcs node (un)?\w+( --\S+)*$/.test(command.replace('--all', 'all')) &&
    (!LOCAL.test(command) || command.includes('--all'))
  );
}

export const isSamePlace = (one: Line, other: Line): boolean =>
  one.machine === other.machine || (isClusterWide(one) && isClusterWide(other));

/** Two texts for one file are attempts at the same step, however they get there. */
function writeSameFile(one: Line, other: Line): boolean {
  const path = overwrittenBy(one.command);
  return path !== undefined && path === overwrittenBy(other.command);
}

/** These programs take their options anywhere. */
function meaningOf(words: readonly Token[]): string {
  const keys = words.map(({ key }) => key);
  const isFree = (key: string) => key.startsWith('-') && /^(dnf|systemctl|firewall-cmd|drbdadm)$/.test(keys[0] ?? '');
  return [...keys.filter((key) => !isFree(key)), ...keys.filter(isFree).sort()].join(' ');
}

/** Compares commands. A word counts for more the fewer of the given lines have it. */
export class Likeness {
  readonly #words = new Map<string, Token[]>();
  readonly #known = new Map<string, number>();
  readonly #counts = new Map<string, number>();

  constructor(lines: readonly Line[]) {
    for (const command of new Set(lines.map(({ command }) => command)))
      for (const key of new Set(this.#wordsOf(command).map(({ key }) => key)))
        this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1);
  }

  #wordsOf(command: string): Token[] {
    const words = this.#words.get(command) ?? wordsOf(saveOf(command)?.path ?? pcsForm(command));
    this.#words.set(command, words);
    return words;
  }

  /** From 0 to 1, which means the same words in the same order. The machines are not compared. */
  of(one: Line, other: Line): number {
    const key = `${one.command}\0${other.command}`;
    const likeness = this.#known.get(key) ?? this.#compare(one, other);
    this.#known.set(key, likeness);
    return likeness;
  }

  #compare(one: Line, other: Line): number {
    if (one.command === other.command) return 1;
    if (!isCommand(one) || !isCommand(other)) return 0;
    const [own, others] = [this.#wordsOf(one.command), this.#wordsOf(other.command)];
    const [save, otherSave] = [saveOf(one.command), saveOf(other.command)];
    if (save || otherSave) return save && save.path === otherSave?.path ? 0.99 : 0;
    if (own.length === others.length && meaningOf(own) === meaningOf(others)) return 1;

    const [program = '', otherProgram = ''] = [one, other].map(({ command }) => verbOf(pcsForm(command)).split(' ')[0]);
    const isRelated =
      program === otherProgram ||
      isTypo(program, otherProgram) ||
      pathsIn(one.command).some((path) => pathsIn(other.command).includes(path));
    const shared = isRelated ? (0.99 * (this.#share(own, others) + this.#share(others, own))) / 2 : 0;
    return writeSameFile(one, other) ? Math.max(shared, CLOSE) : shared;
  }

  /** Whether two lines are the same step, though one may have a slip. */
  isClose(one: Line, other: Line): boolean {
    if (writeSameFile(one, other)) return this.of(one, other) >= CLOSE;
    const [verb, otherVerb] = [verbOf(pcsForm(one.command)), verbOf(pcsForm(other.command))];
    if ((verb !== otherVerb && !isTypo(verb, otherVerb)) || this.of(one, other) < CLOSE) return false;

    // `systemctl enable a` is no attempt at `systemctl enable b`.
    const [own, others] = [this.#operandsOf(one, verb), this.#operandsOf(other, otherVerb)];
    return own.length === 0 || others.length === 0 || this.#share(own, others) > 0;
  }

  #operandsOf({ command }: Line, verb: string): Token[] {
    return this.#wordsOf(command).filter(({ key }) => !/^(-[^=]*|[|>]+)$/.test(key) && !verb.split(' ').includes(key));
  }

  #share(words: readonly Token[], others: readonly Token[]): number {
    let [found, all] = [0, 0];
    for (const word of words) {
      const weight = 1 / Math.sqrt(this.#counts.get(word.key) ?? 1);
      all += weight;
      if (others.some(({ key }) => key === word.key)) found += weight;
      else if (others.some(({ key }) => isTypo(key, word.key))) found += 0.8 * weight;
      else if (settingOf(word) && others.some((other) => settingOf(other) === settingOf(word))) found += 0.6 * weight;
    }
    return found / all;
  }
}
