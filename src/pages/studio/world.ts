import { create } from 'zustand';
import type { Mistake } from '../../lab/format/problem';
import { getMessages } from '../messages';
import { act } from '../shared/state/actions';
import { engine, launchEngine } from '../shared/state/engine';
import { firstPromptIsPast } from '../shared/state/first-prompt';
import { usePredictions } from '../shared/state/predictions';
import { connectSession, useSession } from '../shared/state/session';
import { useSettings } from '../shared/state/settings';
import { screenText, tendTerminals } from '../shared/terminals/pool';
import { screens } from '../shared/terminals/screens';
import type { Bench, Proposed, Standing } from './bench/bench';
import { remote } from './calls';
import { afterEdits, change, show, useDraft } from './drafts/draft';
import { textAt } from './lab-yaml';
import { studioMessages } from './messages';
import { complain, say } from './notices';
import { startWorker } from './workers';

const PAUSE_MS = 500;

type Task = 'starting' | 'playing' | 'rehearsing' | 'proposing';

/** The page's side of the world beside the editor. */
interface Beside {
  readonly standing: Standing;
  /** Why the world couldn't be begun. */
  readonly obstacle: Mistake | null;
  readonly task: Task | null;
  /** The script that typing goes into. */
  readonly recording: string | null;
  readonly proposed: Proposed | null;
}

const UNTOUCHED = {
  standing: { outdated: false, readable: false },
  obstacle: null,
  task: null,
  recording: null,
  proposed: null,
} as const;

export const useWorld = create<Beside>()(() => UNTOUCHED);

const worker = startWorker();
export const bench = remote<Bench>(worker);

/** The engine's count of actions when the world began; null: something was played since. */
let begunAt: number | null = null;
let tasks: Promise<unknown> = Promise.resolve();

/** One after the other, each with the files as they are then. */
function run(task: Task | null, work: () => Promise<unknown>): Promise<unknown> {
  tasks = tasks
    .then(async () => {
      useWorld.setState({ task });
      useWorld.setState({ obstacle: null, standing: await bench.follow(useDraft.getState().files) });
      await work();
    })
    .catch(complain)
    .finally(() => useWorld.setState({ task: null }));
  return tasks;
}

async function begin(script: string | null): Promise<boolean> {
  const obstacle = await bench.begin(script);
  useWorld.setState(({ standing }) => ({
    obstacle,
    standing: { ...standing, outdated: standing.outdated && !!obstacle },
  }));
  if (obstacle) return false;
  begunAt = script === null ? engine().actions : null;
  return true;
}

/** The script that the buttons mean: the one that is open, else the solution. */
export const scriptFor = (file: string): string =>
  /^(?:before|solution[\w-]*|wrong\/.+)\.sh$/.test(file) ? file : 'solution.sh';

export const restart = () => run('starting', () => begin(null));

export const play = (script: string) => run('playing', () => begin(script));

/** Goes on from where the script ends, so that what is added fits behind what is there. */
export const record = (script: string) =>
  run('playing', async () => {
    if (!(await begin(script))) return;
    await bench.record();
    useWorld.setState({ recording: script });
    act.showTerminal(useSession.getState().activeMachine);
  });

export async function stopRecording(): Promise<void> {
  if (useWorld.getState().recording === null) return;
  await run('rehearsing', async () => {
    const file = useWorld.getState().recording;
    if (file === null) return;
    const added = await bench.stop(useSettings.getState().language);
    useWorld.setState({ recording: null });
    if (added === '') return say(getMessages(studioMessages).nothingRecorded);
    const former = (useDraft.getState().files[file] ?? '').replace(/[^\n]$/, '$&\n');
    change({ [file]: former + added });
    show({ file, line: former.split('\n').length });
  });
}

export const propose = () => run('proposing', async () => useWorld.setState({ proposed: await bench.propose() }));

/** Runs the student's terminals and picture on the studio's own engine, which keeps nothing. */
export function launchWorld(): void {
  // Screens and predictions in this browser's storage are the student's.
  Object.assign(screens, { keep() {}, find: () => null } satisfies typeof screens);
  usePredictions.persist.setOptions({ name: 'quorate.studio.predictions' });
  usePredictions.setState({ asking: false, marks: [] });
  window.quorateWorker = worker;
  window.quorate = { screen: screenText };
  launchEngine();
  tendTerminals();
  connectSession();
  engine().begin();
  firstPromptIsPast();
  afterEdits(PAUSE_MS, (files, another) => {
    if (another) {
      useWorld.setState(UNTOUCHED);
      useSession.setState({ activeMachine: textAt(files['lab.yaml'], 'machines', 0) ?? 'node1' });
      begunAt = engine().actions;
    }
    void run(another ? 'starting' : null, async () => {
      // A world that somebody has worked in is theirs to give up.
      const follows = useWorld.getState().standing.outdated && begunAt === engine().actions;
      if (!another && !follows) return;
      useWorld.setState({ task: 'starting' });
      await begin(null);
    });
  });
}
