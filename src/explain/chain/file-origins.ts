/** Text that the student has written, but not where it takes effect. */
import { entryOf } from '../../kernel/records';
import type { Effect } from '../../lab/effects';
import { nameIn, topicOf } from '../../lab/effects/fact';
import { isUnder } from '../../storage/mounts';
import type { World } from '../../world/world';
import { isTypo } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import { fileIn } from '../work/files';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { effectsOf, fileOf } from './history';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';

const plain = (text: string) => text.replace(/[\s"'_-]/g, '').toLowerCase();

/** The line with a setting's name, or nearly that, which an edit has added to its file, and the `[section]` that it is in. */
export function writtenSetting(played: PlayedLine, { key }: Effect) {
  const { line, started, after } = played;
  const path = fileOf(played);
  if (path === undefined || !/^(setting|sysctl) /.test(key)) return undefined;

  const name = plain(key.split(/[ /.]/).at(-1) ?? '');
  const isName = (word: string) => plain(word) === name || isTypo(plain(word), name);
  const old = new Set(fileIn(started, line.machine, path)?.split('\n'));
  const lines = fileIn(after, line.machine, path)?.split('\n') ?? [];
  const at = lines.findLastIndex((each) => !old.has(each) && each.match(/[\w-]+/g)?.some(isName));

  const text = lines[at]?.trim();
  const section = lines.slice(0, at).findLast((each) => /^\[.+\]$/.test(each));
  return text === undefined ? undefined : { text, section };
}

/** Whether a line wrote to a local disk what is wanted on a file system that is mounted by now. */
export function missedMount(world: World, { subject, key }: Effect, { line, after }: PlayedLine): boolean {
  const isCovered = ({ machines }: World, machine: string) =>
    entryOf(machines, machine)?.mounts?.some(({ target }) => target !== '/' && isUnder(nameIn(key), target));
  return topicOf(key) === 'file' && !!isCovered(world, subject) && !isCovered(after, line.machine);
}

/** A file that a line wrote is still there, below a file system that was mounted later. */
export function hiddenFile({ model, world }: Inquiry, wanted: Effect): Origin | undefined {
  const { subject, key } = wanted;
  const path = /^file (\S+)/.exec(key)?.[1];
  if (path === undefined || fileIn(world, subject, path) !== undefined) return undefined;

  const played = model.attempts.findLast(
    (each) => each.status === 0 && each.line.machine === subject && fileOf(each) === path,
  );
  return played && missedMount(world, wanted, played) ? { kind: 'hidden', played, isMistake: true } : undefined;
}

/** What the cure writes is in another file of the student's. Had only its place been wrong, the cure would have moved it. */
export function otherFile({ model, work, world }: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  const wantedPath = fileWrittenBy(step.command);
  if (wantedPath === undefined) return undefined;

  for (const played of model.attempts.toReversed()) {
    const { machine } = played.line;
    const path = fileOf(played);
    if (path === undefined || path === wantedPath || machine !== step.machine) continue;

    const content = fileIn(world, machine, path) ?? '';
    const lines = content.match(/\S.{3,}\S/g) ?? [];
    const hasText = lines.filter((line) => plain(step.command).includes(plain(line))).length * 2 > lines.length;
    const isRead = effectsOf(played).some(({ key }) => topicOf(key) !== 'file');
    if (!hasText || isRead || fileIn(work.start, machine, path) !== undefined) {
      const setting = writtenSetting(played, wanted);
      if (setting && content.includes(setting.text) && !model.vouchesFor(played.line))
        return { kind: 'idle', played, isMistake: true };
      continue;
    }

    const mount = work.played
      .slice(0, work.played.indexOf(played))
      .findLast(
        ({ line }) =>
          line.machine === machine &&
          line.command.startsWith('mount ') &&
          isUnder(path, line.command.replace(/.* |\/$/g, '')),
      );
    if (mount && mount.status !== 0) return { kind: 'failed', played: mount, isMistake: true };

    const later = work.played.slice(work.played.indexOf(played));
    const wasCovered = later.some(
      ({ line, after }) => /^mount /.test(line.command) && fileIn(after, machine, path) === undefined,
    );
    return { kind: wasCovered ? 'hidden' : 'idle', played, isMistake: !model.vouchesFor(played.line) };
  }
  return undefined;
}
