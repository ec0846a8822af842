import { quoteIfNeeded } from '../../shell/bash/quote';
import { isTypo, namesIn } from '../edits/tokens';
import { isDemanded } from '../model/roles';
import { lineOn, type Step } from '../repair/typing';
import { fileIn } from '../work/files';
import type { PlayedLine } from '../work/replay';
import { effectsOf, filesOf } from './history';
import type { Inquiry } from './inquiry';

interface Written {
  readonly played: PlayedLine;
  readonly machine: string;
  readonly path: string;
  readonly content: string;
}

/** Each file with the last line that has written it. */
function writtenBy(work: readonly PlayedLine[]): Written[] {
  const files = work.flatMap((played) => filesOf(played).map((file) => ({ ...file, played })));
  return [...new Map(files.map((file) => [`${file.machine} ${file.path}`, file])).values()];
}

const stemOf = (path: string) => path.replace(/^.*\/|\.[^./]*$/g, '');

/** A program reads every file of a drop-in folder that has the right ending, so the student's name can stay. */
const DROP_IN = /^(.*(?:\.d|-enabled)\/)[^/]+(\.(?:conf|cnf|res|repo|exports))$/;

function standsFor(own: Written, wanted: Written): boolean {
  if (own.machine !== wanted.machine) return false;
  if (stemOf(own.path) === stemOf(wanted.path) || isTypo(own.path, wanted.path)) return true;

  const words = namesIn(own.content);
  const others = new Set(namesIn(wanted.content));
  return words.filter((word) => others.has(word)).length * 2 > words.length;
}

/** Steps that put such files, with their text as it is, where the model has its own. */
export function movingSteps({ model, work, world }: Inquiry): Step[] {
  const wanted = writtenBy(model.replay?.played ?? []);
  const written = writtenBy(model.attempts);
  const isAmong = (files: readonly Written[], { machine, path }: Written) =>
    files.some((each) => each.machine === machine && each.path === path);

  const strays = written.filter(
    (file) =>
      !isAmong(wanted, file) &&
      fileIn(work.start, file.machine, file.path) === undefined &&
      effectsOf(file.played).every(({ key }) => key.startsWith('file ')),
  );
  return wanted.flatMap((file): Step[] => {
    const own = strays.findLast((each) => standsFor(each, file));
    if (!own || isAmong(written, file)) return [];

    // A part of a file must not replace the whole.
    const present = fileIn(world, file.machine, file.path);
    if (present !== undefined && own.content.length * 2 < present.length) return [];

    // A copy gets the SELinux label of its new place.
    const isNear = present === undefined && own.path.split('/')[1] === file.path.split('/')[1];
    const isFree = present === undefined && !isDemanded(work.lab, file.path);
    const path = isFree
      ? file.path.replace(DROP_IN, (_, folder, ending) => folder + stemOf(own.path) + ending)
      : file.path;
    const command = `${isNear ? 'mv' : '\\cp'} ${quoteIfNeeded(own.path)} ${quoteIfNeeded(path)}`;
    return [[{ ...lineOn(file.machine, command), completes: own.played.line }]];
  });
}
