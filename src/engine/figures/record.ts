import { HOME_EXPERIMENT, type Setup } from '../../course/home-experiment';
import { playScenario } from '../../course/run';
import { diffViews, EMPTY_VIEW } from '../view';
import { type Frame, framesOf } from './frames';
import type { Recording } from './recording';

export type HomeRecordings = Readonly<Record<Setup, Recording>>;

export function recordingOf(frames: readonly Frame[]): Recording {
  const changes = frames.flatMap(({ elapsed, view }, at) => {
    const diff = diffViews(frames[at - 1]?.view ?? EMPTY_VIEW, view);
    return diff ? [{ elapsed, diff }] : [];
  });

  return { duration: frames.at(-1)?.elapsed ?? 0, changes };
}

export async function recordHomeExperiment(): Promise<HomeRecordings> {
  const record = async (setup: Setup) => recordingOf(framesOf((await playScenario(HOME_EXPERIMENT[setup])).moments));

  return { unfenced: await record('unfenced'), fenced: await record('fenced') };
}
