/**
 * A built-in program has no source, so its file reads as a few comments and a line that launches it. Whatever carries that
 * line to another file, such as an editor, a pipe or an archive, carries the program too.
 */
import type { RegularFile } from '../world/file';
import { byteLength } from './bytes';

/** No such directory exists. The rest of a path below it is a program's key. */
const LAUNCHERS = '/usr/libexec/quorate/';
const LAUNCH_LINE = /^[ \t]*exec \/usr\/libexec\/quorate\/(\S+)/m;
/** A longer text only quotes the line, as a log might. */
const LENGTH_MAX = 65536;

/** What the higher layers know of their programs. */
export interface ProgramNotes {
  /** For a program that behaves by the path of its file: a key such as `PROGRAM/VARIANT`, which a copy can keep. */
  keyAt(key: string, path: string): string;
  /** Lines that say what the program does. */
  describe(key: string): readonly string[] | undefined;
}

let notes: ProgramNotes | undefined;
let edited: Set<string> | undefined;

export function registerProgramNotes(given: ProgramNotes): void {
  notes = given;
}

export const launchedKey = (path: string): string | undefined =>
  path.startsWith(LAUNCHERS) ? path.slice(LAUNCHERS.length) : undefined;

/** The key that makes a file behave like the program at this real path, wherever it lies. */
export const portableKey = (key: string, path: string): string => notes?.keyAt(key, path) ?? key;

/** A key without its variant. */
export const programName = (key: string): string => key.replace(/\/.*/, '');

const launchLine = (key: string) => `exec ${LAUNCHERS}${key} "$@"`;

function standardText(key: string): string {
  const description = notes?.describe(key) ?? [`${key} is simulated by Quorate.`];
  const comments = [...description, '', 'The real source is not here. Editing this file does not change the program.'];
  return ['#!/bin/sh', ...comments.map((line) => `# ${line}`.trimEnd()), launchLine(key), ''].join('\n');
}

/** What reading a file at this real path gives. A program's text is not stored until someone changes it. */
export function contentOf({ content, program }: Readonly<RegularFile>, path: string): string {
  return program !== undefined && content === '' ? standardText(portableKey(program, path)) : content;
}

/** Lines that a shell would act on. */
const codeOf = (text: string) => text.split('\n').filter((line) => !/^\s*(#(?!!\S+ +-)|$)/.test(line));

/**
 * Call it after `written` was stored in a file. The file stays the program that it is, or becomes the one that its text
 * launches.
 */
export function settleProgram(file: RegularFile, path: string, written: string): void {
  if (file.program === undefined) {
    const isCandidate =
      file.content.length <= LENGTH_MAX && written.includes(LAUNCHERS) && !file.content.includes('\0');
    const key = isCandidate ? LAUNCH_LINE.exec(file.content)?.[1] : undefined;
    if (key === undefined) return;

    file.program = key;
  }

  const key = portableKey(file.program, path);
  if (file.content === standardText(key)) {
    file.size = byteLength(file.content);
    file.content = '';
  } else if (codeOf(file.content).join('\n') !== launchLine(key)) edited?.add(path);
}

/** Runs synchronous work, and adds to `paths` the programs in which it has changed more than comments. */
export function collectingEdits<Result>(paths: Set<string>, work: () => Result): Result {
  const outer = edited;
  edited = paths;

  try {
    return work();
  } finally {
    edited = outer;
  }
}
