import type { Engine } from '../engine';
import type { RunName } from '../retry/retry';
import { DebugCopy } from './debug-copy';
import { RecordingPlayer } from './player';

function answersOf(engine: Engine) {
  const { labSession } = engine;
  const { playback } = labSession;
  const player = playback instanceof RecordingPlayer ? playback : undefined;
  const copy = playback instanceof DebugCopy ? playback : undefined;
  return {
    /** Plays how the student's faults met a goal by breaking the cluster. Answers whether they have. */
    async win(id: string) {
      const { lab, world } = engine;
      const registry = await labSession.catalogue.registry?.();
      if (!registry || lab === null) return false;

      const { recordWin } = await import('../../lab/grading/timing/record-win');
      const goal = (await registry.catalogue.load(lab)).variantFor(world).goals.find((each) => each.id === id);
      const win = goal && (await recordWin(goal, world));
      if (!win || engine.lab !== lab) return false;

      engine.show(null);
      await labSession.play({ trial: id, title: win.title }, win.moments);
      return true;
    },
    skip: async () => player?.skipToEnd(),
    seek: async (position: number) => player?.seek(position),
    authorOutage: async (tile: string) => (await import('./author-trials')).authorOutage(engine, tile),
    retry: async () => (await import('../retry/retry')).retryFault(engine),
    watchRun: async (name: RunName) => (await import('../retry/retry')).watchRun(engine, name),
    async debug() {
      if (player) labSession.show(new DebugCopy(engine, player.recording));
    },
    open: async (terminal: number, machine: string, columns: number, rows: number) =>
      copy?.act(() => copy.openTerminal(terminal, machine, columns, rows)),
    input: async (terminal: number, data: string) => copy?.act(() => copy.input(terminal, data)),
    resize: async (terminal: number, columns: number, rows: number) =>
      copy?.act(() => copy.terminals.resize(terminal, columns, rows)),
    ack: async (terminal: number, characters: number) => copy?.act(() => copy.terminals.ack(terminal, characters)),
    close: async (terminal: number) => copy?.act(() => copy.terminals.close(terminal)),
  };
}

/** The requests behind the protocol's single `playback` request. This module is loaded on demand. */
export type PlaybackRequests = ReturnType<typeof answersOf>;

export function answerPlayback(engine: Engine, [name, ...params]: readonly unknown[]): Promise<unknown> {
  const answer = answersOf(engine)[name as keyof PlaybackRequests] as (...params: unknown[]) => Promise<unknown>;
  return answer(...params).finally(() => engine.wake());
}
