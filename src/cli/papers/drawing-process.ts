import { type ChildProcess, fork } from 'node:child_process';
import type { DrawPaper } from '../../classroom/server/exams/papers/draw-paper';
import type { LabFiles } from '../../lab/format/files';

/** Set in the environment of a drawing process. */
export const DRAWING_PROCESS = 'QUORATE_DRAWING_PROCESS';

/** The process asks for its first order with `ready`. */
export type DrawingMessage = 'ready' | { readonly files: LabFiles } | { readonly failure: string };

const LIMIT_MS = 600_000;
/** Its memory is then free for grading. */
const IDLE_MS = 10_000;

/** Draws one paper at a time in a child process, which runs only while there is work. */
export class DrawingProcess {
  #child: ChildProcess | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  readonly draw: DrawPaper = async (order) => {
    if (this.#isClosed) throw new Error('the server is stopping');

    this.#stopAfter(LIMIT_MS);
    try {
      const child = this.#child?.connected ? this.#child : await this.#start();
      child.send(order);

      const answer = await nextMessage<Exclude<DrawingMessage, 'ready'>>(child);
      if ('failure' in answer) throw new Error(answer.failure);
      return answer.files;
    } finally {
      this.#stopAfter(IDLE_MS);
    }
  };

  close(): void {
    this.#isClosed = true;
    this.#stop();
  }

  async #start(): Promise<ChildProcess> {
    // Unlike grading, it keeps the normal priority, because a student may be waiting for it.
    const child = fork(process.argv[1] ?? '', ['serve'], {
      env: { ...process.env, [DRAWING_PROCESS]: '1' },
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    this.#child = child;
    await nextMessage(child);
    return child;
  }

  #stopAfter(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#stop(), ms).unref();
  }

  #stop(): void {
    this.#child?.kill();
    this.#child = undefined;
  }
}

function nextMessage<Message>(child: ChildProcess): Promise<Message> {
  return new Promise((resolve, reject) => {
    const onExit = () => reject(new Error('the set-up crashed, or ran out of time or memory'));
    child.once('exit', onExit).once('error', reject);
    child.once('message', (message) => {
      child.off('exit', onExit).off('error', reject);
      resolve(message as Message);
    });
  });
}
