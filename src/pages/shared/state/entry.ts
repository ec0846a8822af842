import { engine, engineStarted } from './engine';
import { endFirstScreen, FIRST_PROMPT_MS_MAX } from './first-screen';
import { endEntry, sessionActions } from './session';

/*
 * An entry is the time from asking for another world until it is in place: a link, a reset, an import, an undo. Meanwhile the
 * page shows none of the worlds on the way, terminals open no shell, and keys are kept for the shell that follows.
 */

let unfinished = 0;
/** Whether the engine has announced a world that it hasn't been asked to settle yet. */
let isUnsettled = false;
let isNew = false;
let isFile = false;
let isCarried = false;
let undone: string | null = null;
let redone: string | null = null;

/** Whether the latest entry led to a world that is new to the user, unlike one from undo or a file. */
export const isNewWorld = (): boolean => isNew;

/** Whether the latest entry opened a file, which may first have switched to the file's lab. */
export const isFromFile = (): boolean => isFile;

/** Whether the latest entry took the machines along to another part of a lab with steps. */
export const isCarriedOn = (): boolean => isCarried;

/** What the latest entry undid, if it was an undo. */
export const undoneStep = (): string | null => undone;

/** What the latest entry did again, if it was a redo. */
export const redoneStep = (): string | null => redone;

export const undoStep = (undo = () => engine().ask('undo', null)): Promise<void> =>
  enterWorld(async () => {
    undone = await undo();
  });

export const redoStep = (): Promise<void> =>
  enterWorld(async () => {
    redone = await engine().ask('redo', null);
  });

/** Runs `change`, which may replace the world any number of times. Entries may overlap, and then end together. */
export async function enterWorld<R>(change: () => Promise<R>): Promise<R> {
  if (unfinished++ === 0) [isNew, isFile, isCarried, undone, redone] = [false, false, false, null, null];
  sessionActions.beginEntry();
  try {
    return await change();
  } finally {
    while (unfinished === 1 && isUnsettled) {
      isUnsettled = false;
      // The engine reports its own failures.
      await engine()
        .ask('settle', null)
        .catch(() => {});
    }
    if (--unfinished === 0) endEntry();
  }
}

/** An entry with a progress indicator. */
export function prepareWorld<R>(
  change: () => Promise<R>,
  kind: 'new' | 'stored' | 'file' | 'carried' = 'new',
): Promise<R> {
  return enterWorld(() => {
    isNew ||= kind === 'new';
    isFile ||= kind === 'file';
    isCarried ||= kind === 'carried';
    sessionActions.beginPreparing();
    return change();
  });
}

/** The first entry of a page: the engine's start, then `follow`. From then on, any change of world is an entry. */
export function enterFirstWorld(follow: () => Promise<void> = async () => {}): Promise<void> {
  engine().listen((notice) => {
    if (notice.kind !== 'world.changing') return;
    isUnsettled = true;
    if (unfinished === 0) void (notice.takesLong ? prepareWorld : enterWorld)(async () => {});
  });
  // A failed start is shown by the session.
  const entry = prepareWorld(() => engineStarted().then(follow, () => {}));
  return entry.finally(() => setTimeout(endFirstScreen, FIRST_PROMPT_MS_MAX));
}
