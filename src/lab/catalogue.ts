import type { World } from '../world/world';
import type { LabFiles } from './format/files';
import { unknown } from './format/mistakes';
import type { Lab } from './format/model';
import { withPictures } from './format/pictures';
import { MistakeError } from './format/problem';
import { readLab } from './format/read-lab';
import type { Translated } from './format/schema';
import { type ExamResult, runExam } from './grading/exam';
import { judge, type Verdict } from './grading/goals';
import { type Hint, hintFor } from './grading/hints';
import { labWorld } from './worlds/lab-world';

/** Where labs are read from: a folder, or the chunks of a built page. */
export interface LabSource {
  readonly labs: readonly { readonly id: string; readonly title: Translated; readonly world: string }[];
  /** Contents of one lab's folder. */
  read(id: string): Promise<LabFiles>;
}

/** A loaded lab with all that can be asked of it. */
export class LoadedLab {
  constructor(
    readonly lab: Lab,
    readonly catalogue: Catalogue,
  ) {}

  get id(): string {
    return this.lab.id;
  }
  get goals(): Lab['goals'] {
    return this.lab.goals;
  }
  /** With the values of the student whose world that is. */
  in(world: World | undefined): Lab {
    const seed = world?.lab?.seed;
    return seed === undefined ? this.lab : this.lab.variant(seed);
  }
  text(language: 'ko' | 'en', world?: World): string {
    return withPictures(this.in(world).text[language], this.lab.files);
  }
  start(seed: number): Promise<World> {
    return labWorld(this.lab, seed, (id) => this.catalogue.lab(id));
  }
  judge(world: World): Promise<Verdict[]> {
    return judge(this.in(world), world);
  }
  hint(world: World, goal: string | null, step: number): Promise<Hint | null> {
    return hintFor(this.in(world), world, goal, step);
  }
  exam(world: World, progress?: (done: number, of: number) => void | Promise<void>): Promise<ExamResult> {
    return runExam(this.in(world), world, progress);
  }
}

/** All labs there are; each is read when it is first asked for. */
export class Catalogue {
  readonly #source: LabSource;
  readonly #read = new Map<string, Promise<Lab>>();

  constructor(source: LabSource) {
    this.#source = source;
  }

  get labs(): LabSource['labs'] {
    return this.#source.labs;
  }

  /** Throws LabError for a lab that can't be used, MistakeError for one that isn't there. */
  lab(id: string): Promise<Lab> {
    const known = this.labs.map((each) => each.id);
    if (!known.includes(id)) return Promise.reject(new MistakeError(unknown('lab', id, known)));
    let lab = this.#read.get(id);
    if (!lab) {
      lab = this.#source.read(id).then((files) => readLab(id, files));
      this.#read.set(id, lab);
    }
    return lab;
  }

  forget(id: string): void {
    this.#read.delete(id);
  }

  files(id: string): Promise<LabFiles> {
    return this.#source.read(id);
  }

  async load(id: string): Promise<LoadedLab> {
    return new LoadedLab(await this.lab(id), this);
  }
}
