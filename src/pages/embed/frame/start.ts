import { create } from 'zustand';
import type { PublicView } from '../../../engine/view';
import { problemText } from '../../../lab/format/problem';
import { getMessages } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { latestView, sessionActions } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { differenceMessages } from '../../student/timeline/difference-messages';
import { options } from './address';
import { firstMachine, machineNamed, noMachineText } from './machines';
import { frameMessages } from './messages';
import { openSaved } from './open-saved';
import { tellParent } from './parent';

/** Why the source or machine of the options can't be opened. */
export const useStartProblem = create<string | null>()(() => null);

/** People paste the whole of a copied link, too. */
const run = options
  .get('run')
  ?.replace(/^.*#run=/s, '')
  .trim();

const site = options.get('site');
const saved = options.get('saved');

/** Opening a site, a file or a run is a step too, whose undo would reveal the world that the engine began with. */
let openingSteps: number | undefined;

export const canUndo = ({ undo, past }: PublicView): boolean =>
  past !== null || (undo?.count ?? 0) > (openingSteps ?? 0);

/** Opens what the options name. A start world is already open, since the engine began with it. */
export async function openStart(): Promise<void> {
  const problem = await openSource();
  // Only then is the view that of the new machines.
  if (site || saved || run) await engine().ask('settle', null);
  openingSteps ??= latestView().undo?.count ?? 0;

  const machine = options.get('machine');
  useStartProblem.setState(problem ?? (machine && !machineNamed(machine) ? noMachineText(machine) : null));
  sessionActions.activateMachine(firstMachine());
}

/** Returns to what the reader first saw, which for a run is its end. It can be undone. */
export function startOver(): void {
  tellParent({ kind: 'reset' });

  if (run || saved) prepareWorld(openStart).catch(showError);
  else void act.reset();
}

async function openSource(): Promise<string | null> {
  if (site) return openSite(site);
  if (saved) return openSaved(saved);
  return run ? openRun(run) : null;
}

async function openSite(description: string): Promise<string | null> {
  const answer = await engine().ask('site.open', { description });
  const { language } = useSettings.getState();

  return 'problems' in answer ? answer.problems.map((problem) => problemText(problem, language)).join('\n') : null;
}

async function openRun(run: string): Promise<string | null> {
  const { error, difference } = await engine().ask('replay', { run });
  if (difference) sessionActions.showNotice(() => getMessages(differenceMessages).notice(difference));

  return error === null ? null : getMessages(frameMessages).wrongRun(error);
}
