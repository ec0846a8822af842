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

/** Before 2.0.0, a start took more from sentences, and had no checksum `commands`. Guessing it again would lose that. */
export function isUpToDate(settings: Settings, steps: readonly ExerciseStep[]): boolean {
  const { site, world, nodes, before, guessed } = settings;
  const isComplete = (site ?? world) !== undefined && nodes !== undefined && before !== undefined;
  return isComplete && (!guessed?.commands || guessed.commands === basisOf(steps, settings));
}

export function withGuesses(settings: Settings, guesses: StartSettings, steps: readonly ExerciseStep[]): Settings {
  const all: Settings = { version: 1, ...settings, ...guesses, ...statedStart(settings) };
  const sums = FIELDS.flatMap((field) =>
    isGuessed(settings, field) && all[field] !== undefined ? [[field, checksum(all[field])]] : [],
  );
  return { ...all, guessed: { commands: basisOf(steps, all), ...Object.fromEntries(sums) } };
}
