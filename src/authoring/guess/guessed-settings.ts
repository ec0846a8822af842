/** A guessed setting follows the steps, until the author changes it. */
import { checksum, isGuessed, playedSteps } from '../explicit/checksum';
import type { ExerciseStep, Settings } from '../explicit/model';

const FIELDS = ['site', 'before', 'password'] as const;

export type StartSettings = Pick<Settings, (typeof FIELDS)[number]>;

/** What a start is guessed from. Sentences are left out, so that rewording them changes nothing. */
function basisOf(steps: readonly ExerciseStep[], { site, world }: Settings): string {
  const played = playedSteps(steps).map(({ reading, text, input }) => [reading.machines, reading.file, text, input]);
  return checksum([played, site, world]);
}

export const statedStart = (settings: Settings): StartSettings =>
  Object.fromEntries(FIELDS.flatMap((field) => (isGuessed(settings, field) ? [] : [[field, settings[field]]])));

export function isUpToDate(settings: Settings, steps: readonly ExerciseStep[]): boolean {
  const { site, world, nodes, before, guessed } = settings;
  const isComplete = (site ?? world) !== undefined && nodes !== undefined && before !== undefined;
  return isComplete && (!guessed || guessed.steps === basisOf(steps, settings));
}

/** Earlier releases, which also guessed the nodes, took more from sentences. Guessing again would lose that. */
export const withEarlierSetUp = (settings: Settings): Settings =>
  settings.guessed?.nodes ? { ...settings, guessed: undefined } : settings;

export function withGuesses(settings: Settings, guesses: StartSettings, steps: readonly ExerciseStep[]): Settings {
  const all: Settings = { version: 1, ...settings, ...guesses, ...statedStart(settings) };
  const sums = FIELDS.flatMap((field) =>
    isGuessed(settings, field) && all[field] !== undefined ? [[field, checksum(all[field])]] : [],
  );
  return { ...all, guessed: { steps: basisOf(steps, all), ...Object.fromEntries(sums) } };
}
