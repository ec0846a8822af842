import { isLanguage } from '../../../text/translated';
import { CHALLENGE_TEXTS } from '../challenge';
import { isSource, MISCONCEPTIONS_FILE, REQUIREMENTS_FILE } from '../files';
import { HINTS } from '../hint-mistakes';
import { isTranslatedField } from '../languages';
import { FIELDS, FILES, unknown } from '../mistakes';
import type { Lab } from '../model';
import { picturesIn, picturesOf } from '../pictures';
import { lineAt, type Problem, problemIn } from '../problem';
import { filled, PLACEHOLDER } from '../variables';
import { infeasibleChecks } from './infeasible';
import { Source } from './source';

export const TEXTS = ['ko.md', 'en.md'] as const;
export const ALL_TEXTS = [...TEXTS, ...CHALLENGE_TEXTS];

/** Finds probable mistakes in the files of a lab that can be read. */
export function doubtsOf(lab: Lab): Problem[] {
  // A lab keeps only the places of its `lab.yaml`.
  const source = new Source(lab.files['lab.yaml'] ?? '');
  return [
    ...ofFields(lab, source),
    ...infeasibleChecks(lab),
    ...ofHints(lab, source),
    ...ofScripts(lab),
    ...ofPictures(lab),
    ...ofPlaceholders(lab),
  ];
}

function ofFields({ goals, exam, values, passMark }: Lab, source: Source): Problem[] {
  const problems: Problem[] = [];
  source.mapTexts((text, path) => {
    if (text.trim() === '' && (isTranslatedField(path) || isLanguage(String(path.at(-1)))))
      problems.push(source.problem(path, FIELDS.blank()));
    if (['id', 'title'].includes(String(path[0])) && filled(text, values) !== text)
      problems.push(source.problem(path, FIELDS.constant()));
    return text;
  });
  const isLatent = goals.some(({ latent }) => latent) && exam.some(({ weight }) => weight !== null);
  const hasDisasters = exam.some(({ disaster }) => disaster);
  if (
    passMark === undefined &&
    !isLatent &&
    !hasDisasters &&
    goals.every(({ level, guard }) => level !== 'required' || guard)
  )
    problems.push(source.problem(['goals', 0, 'level'], FIELDS.noneRequired()));
  for (const [
    at,
    { id, expect, always, noWorse, weaknesses, samples, stillWorks, promise, disaster },
  ] of exam.entries()) {
    if (exam.findIndex((other) => other.id === id) < at)
      problems.push(source.problem([...((promise ?? disaster)?.path ?? ['exam', at]), 'id'], FIELDS.sameId(id)));
    if (expect.length === 0 && !always && !noWorse && !weaknesses && !samples && !stillWorks && !promise && !disaster)
      problems.push(source.problem(['exam', at, 'expect'], FIELDS.noExpectation()));
    if (!promise || !Array.isArray(promise.keepsGoals)) continue;
    const ids = goals.map((goal) => goal.id);
    for (const goal of promise.keepsGoals.filter((each) => !ids.includes(each)))
      problems.push(source.problem([...promise.path, 'keepsGoals'], unknown('goal', goal, ids)));
  }
  return problems;
}

function ofHints({ goals, hints, locked, gradeAfterRestart }: Lab, source: Source): Problem[] {
  if (hints.length === 0 || locked.includes('hints') || gradeAfterRestart) return [];
  return [
    ...goals.flatMap(({ id, hidden, guard, checks }, at) => {
      // The diagnosis helps with behaviours, and what a guard protects often can't be brought back.
      const needsHint = !hidden && !guard && checks.some(({ behaviour }) => !behaviour);
      return !needsHint || hints.some(({ goal }) => goal === id)
        ? []
        : { ...source.place(['goals', at]), ...HINTS.none(id) };
    }),
    ...hints.flatMap(({ goal, at, condition }) => {
      if (goals.find(({ id }) => id === goal)?.hidden) return source.problem(['hints', at], HINTS.hidden(goal));
      const isShadowed = hints.some(
        (earlier) =>
          earlier.at < at && earlier.goal === goal && ['true', condition].includes(earlier.condition ?? 'true'),
      );
      return isShadowed ? source.problem(['hints', at], HINTS.shadowed(goal)) : [];
    }),
  ];
}

function ofScripts({ files, before, solutions, rightAttempts, nearMisses, handouts }: Lab): Problem[] {
  const scripts = [...solutions, ...rightAttempts, ...nearMisses];
  const used = [
    REQUIREMENTS_FILE,
    MISCONCEPTIONS_FILE,
    before?.file,
    ...scripts.map(({ file }) => file),
    ...handouts.map(({ from }) => from),
  ];
  return [
    ...scripts.filter(({ steps }) => steps.length === 0).map(({ file }) => problemIn(file, FILES.empty())),
    ...Object.keys(files)
      .filter((path) => /\.sh(\.txt)?$|^wrong\//i.test(path) && !path.startsWith('files/') && !used.includes(path))
      .map((path) => problemIn(path, FILES.stray())),
  ];
}

function ofPictures({ files }: Lab): Problem[] {
  const there = picturesOf(files);
  return ALL_TEXTS.flatMap((file) => {
    const text = files[file] ?? '';
    return picturesIn(text)
      .filter(({ path }) => !there.includes(path))
      .slice(0, 20)
      .map(({ path, at }) =>
        problemIn(
          file,
          /^(\w+:)?\/\//.test(path) ? FILES.remotePicture(path) : unknown('picture', path, there),
          lineAt(text, at),
        ),
      );
  });
}

/** In a lab without variables, braces have no special meaning. */
function ofPlaceholders({ files, values }: Lab): Problem[] {
  if (values.size === 0) return [];
  return Object.entries(files)
    .filter(([path]) => isSource(path))
    .flatMap(([path, text]) =>
      [...text.matchAll(PLACEHOLDER)]
        .filter(([, name = '']) => !values.has(name))
        .slice(0, 20)
        .map(({ 1: name = '', index }) =>
          problemIn(path, unknown('variable', name, [...values.keys()]), lineAt(text, index)),
        ),
    );
}
