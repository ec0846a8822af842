import { create } from 'zustand';
import type { LabFiles } from '../../lab/format/files';
import type { Problem } from '../../lab/format/problem';
import type { Finding } from '../../lab/prover/finding';
import { remote } from './calls';
import type { Checker, Progress } from './checker';
import { afterEdits, useDraft } from './drafts/draft';
import { complain } from './notices';
import { startWorker } from './workers';

const PAUSE_MS = 300;
/** A review of files that have changed since is ended after so long: it may be an endless one. */
const OUTDATED_MS = 3_000;

export interface Proving {
  /** What is, or was, being proved. */
  readonly files: LabFiles;
  readonly state: 'running' | 'cancelled' | 'holds' | 'fails';
  readonly done: number;
  readonly of: number;
  readonly findings: readonly Finding[];
}

interface Checks {
  /** Of reading and review, and of a proof of these very files. */
  readonly problems: readonly Problem[];
  /** The files that the review is through with. */
  readonly reviewed: LabFiles | null;
  readonly proof: Proving | null;
}

export const useChecks = create<Checks>()(() => ({ problems: [], reviewed: null, proof: null }));

function startChecker() {
  const worker = startWorker();
  return { calls: remote<Checker>(worker), end: () => worker.terminate() };
}

const isPresent = (files: LabFiles) => files === useDraft.getState().files;

function showProblems(files: LabFiles, found: readonly Problem[]): void {
  if (!isPresent(files)) return;
  const { proof } = useChecks.getState();
  const all = [...found, ...(proof?.files === files ? proof.findings.flatMap(({ problems }) => problems) : [])];
  const distinct = new Map(all.map((each) => [`${each.file}:${each.line} ${each.message.en}`, each]));
  useChecks.setState({ problems: [...distinct.values()] });
}

let reviewer: ReturnType<typeof startChecker> | null = null;
let reviewing = false;
let impatience: number | undefined;

/** One at a time, and always of the newest files. */
async function review(): Promise<void> {
  if (reviewing) {
    impatience ??= window.setTimeout(() => {
      reviewer?.end();
      [reviewer, reviewing, impatience] = [null, false, undefined];
      void review();
    }, OUTDATED_MS);
    return;
  }
  const { files } = useDraft.getState();
  reviewing = true;
  reviewer ??= startChecker();
  const { calls } = reviewer;
  try {
    showProblems(files, await calls.read(files));
    if (isPresent(files)) showProblems(files, await calls.review(files));
  } catch (error) {
    complain(error);
  }
  if (reviewer?.calls !== calls) return;
  useChecks.setState({ reviewed: files });
  const wanted = impatience !== undefined;
  clearTimeout(impatience);
  [reviewing, impatience] = [false, undefined];
  if (wanted) await review();
}

export function checkWhileWritten(): void {
  afterEdits(PAUSE_MS, (_files, another) => {
    if (another) {
      cancelProof();
      useChecks.setState({ problems: [], proof: null });
    }
    void review();
  });
}

let endProver: (() => void) | null = null;

function advance(step: (proof: Proving) => Partial<Proving>): void {
  const { proof, problems } = useChecks.getState();
  if (proof?.state !== 'running') return;
  useChecks.setState({ proof: { ...proof, ...step(proof) } });
  showProblems(proof.files, problems);
}

export function cancelProof(): void {
  endProver?.();
  advance(() => ({ state: 'cancelled' }));
}

export async function prove(): Promise<void> {
  cancelProof();
  const { files } = useDraft.getState();
  const { calls, end } = startChecker();
  const { port1, port2 } = new MessageChannel();
  endProver = () => {
    end();
    port1.close();
  };
  useChecks.setState({ proof: { files, state: 'running', done: 0, of: 0, findings: [] } });
  port1.onmessage = ({ data }: MessageEvent<Progress>) =>
    advance(({ findings }) => ('finding' in data ? { findings: [...findings, data.finding] } : data));
  await calls
    .prove(files, port2)
    .then(({ holds, findings }) => advance(() => ({ state: holds ? 'holds' : 'fails', findings })), complain);
  cancelProof();
}
