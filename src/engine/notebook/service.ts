import { labs, read } from 'virtual:labs';
import type { StepResult } from '../../authoring/build/run';
import { EXERCISE_FILE } from '../../authoring/explicit/model';
import { Importer, type ImporterOptions } from '../../authoring/import/importer';
import { progressText } from '../../authoring/messages';
import { entryOf } from '../../kernel/records';
import { Catalogue } from '../../lab/catalogue';
import { normalizePath, readFileIfThere } from '../../machine/files';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { checked } from '../worlds/own-site';

/** A guide is only played, and no lab is built from it. */
export type Subject = Pick<ImporterOptions, 'id' | 'isGuide' | 'formerName' | 'tools'>;

export type PlayNews =
  | { readonly markdown: string }
  | { readonly progress: Translated }
  | { readonly index: number; readonly result: StepResult };

const builtIn = new Catalogue({ labs, read });

/** The worker's side of a notebook. It serves one exercise, one call at a time. */
export class NotebookService {
  #importer?: Importer;
  #queue: Promise<unknown> = Promise.resolve();
  #playing = new AbortController();

  /** Ends the play before it, which then rejects. */
  play(subject: Subject, text: string, tell: (news: PlayNews) => void) {
    this.#playing.abort();
    this.#playing = new AbortController();
    const { signal } = this.#playing;

    return this.#inTurn(subject, async (importer) => {
      signal.throwIfAborted();
      const played = await importer.play(
        { file: EXERCISE_FILE, text },
        {
          signal,
          onRead: (markdown) => tell({ markdown }),
          onStep: (index, result) => tell({ index, result }),
          onProgress: (progress) => tell({ progress: progressText(progress) }),
        },
      );
      return { ...played, machines: machinesOf(importer.worldBefore(0)) };
    });
  }

  build(subject: Subject, text: string, tell?: (progress: Translated) => void) {
    return this.#inTurn(subject, async (importer) => {
      await importer.play({ file: EXERCISE_FILE, text });
      return importer.build((progress) => tell?.(progressText(progress)));
    });
  }

  /** The machines just before a step, outside any lab. */
  worldBefore(subject: Subject, text: string, step: number) {
    return this.#inTurn(subject, async (importer): Promise<World> => {
      await importer.play({ file: EXERCISE_FILE, text });
      const { lab: _lab, ...world } = importer.worldBefore(step);
      return world;
    });
  }

  /** A file just before a step of the text that was played last. */
  fileBefore(subject: Subject, step: number, name: string, path: string) {
    return this.#inTurn(subject, async (importer) => {
      const machine = entryOf(importer.worldBefore(step).machines, name);
      return machine && readFileIfThere(machine, normalizePath(path, '/root'));
    });
  }

  #inTurn<Value>(subject: Subject, work: (importer: Importer) => Promise<Value>) {
    const importer = this.#importer ?? new Importer({ ...subject, find: (id) => builtIn.lab(id) });
    this.#importer = importer;

    const answer = this.#queue.then(() => checked(() => work(importer)));
    this.#queue = Promise.allSettled([answer]);
    return answer;
  }
}

function machinesOf({ machines }: World): string[] {
  const named = (kind: string) => Object.values(machines).flatMap((each) => (each.kind === kind ? each.name : []));
  return [...named('guest'), ...named('hypervisor')];
}

export const notebookService = new NotebookService();
