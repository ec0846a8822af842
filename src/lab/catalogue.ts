import type { Pause } from '../kernel/runtime';
import { MistakeError } from '../text/mistake';
import type { Language, Translated } from '../text/translated';
import type { World } from '../world/world';
import { labOfFile } from './format/assemble-lab';
import type { LabFiles } from './format/files';
import { unknown } from './format/mistakes';
import type { Lab } from './format/model';
import { withPictures } from './format/pictures';
import type { LabFile } from './format/schema';
import type { LabMode } from './grading/display';
import { type ExamProgress, type ExamResult, runExam } from './grading/exam';
import { grade, type Verdict } from './grading/goals';
import type { Hint } from './grading/hint';
import { hintFor } from './grading/hints';
import type { Part } from './steps/outline';
import { offerStart } from './worlds/starts';

/** A source of labs: a folder, or the chunks of the built page. */
export interface LabSource {
  readonly labs: readonly { readonly id: string; readonly title: Translated; readonly world: string }[];
  /** Of the labs with steps. They can be read, but are not among `labs`. */
  readonly parts?: readonly Part[];
  readonly steppedLabs?: LabSource['labs'];
  /** Tells whether a lab exists, where that is much quicker than listing all. */
  has?(id: string): boolean;
  /** The files in one lab's folder. */
  read(id: string): Promise<LabFiles>;
  /** A lab's `lab.yaml`, if it has been read and checked in advance. */
  readChecked?(id: string): Promise<LabFile | undefined>;
  /** A lab's start world, if it has been built in advance. */
  readStart?(id: string, seed: number): Promise<World | null>;
}

/** A parsed lab, with the operations to start, grade and examine it. */
export class LoadedLab {
  constructor(
    readonly lab: Lab,
    readonly catalogue: Catalogue,
    /** A draft or an earlier revision has none, even with the id of a built-in lab. */
    readonly prebuiltStart?: () => Promise<World | null> | undefined,
  ) {}

  get id(): string {
    return this.lab.id;
  }
  get goals(): Lab['goals'] {
    return this.lab.goals;
  }
  /** The lab with the variables of this world's student filled in. */
  variantFor(world: World | undefined): Lab {
    const seed = world?.lab?.seed;
    const lab = seed === undefined ? this.lab : this.lab.variant(seed);
    offerStart(lab, async () => (await this.prebuiltStart?.()) ?? this.start(seed ?? world?.lab?.setupSeed ?? 1));
    return lab;
  }
  text(language: Language, world?: World, mode: LabMode = 'guided'): string {
    const { text, challenge } = this.variantFor(world);
    return withPictures(((mode === 'challenge' && challenge) || text)[language], this.lab.files);
  }
  async start(seed: number, onProgress?: (done: number, of: number) => void): Promise<World> {
    // The page has prebuilt start worlds, and rarely needs the code that makes them.
    const { labWorld } = await import('./worlds/lab-world');
    return labWorld(this.lab, seed, (id) => this.catalogue.lab(id), [], { onProgress });
  }
  grade(world: World, pause?: Pause): Promise<Verdict[]> {
    return grade(this.variantFor(world), world, pause);
  }
  hint(world: World, goal: string | null, step: number, failed?: readonly string[]): Promise<Hint | null> {
    return hintFor(this.variantFor(world), world, goal, step, failed);
  }
  exam(world: World, progress?: ExamProgress): Promise<ExamResult> {
    return runExam(this.variantFor(world), world, progress);
  }
}

/** All labs of a source. Each is parsed on first use. */
export class Catalogue {
  readonly #source: LabSource;
  readonly #cache = new Map<string, Promise<Lab>>();

  constructor(source: LabSource) {
    this.#source = source;
  }

  get labs(): LabSource['labs'] {
    return this.#source.labs;
  }

  get parts(): readonly Part[] {
    return this.#source.parts ?? [];
  }

  get steppedLabs(): LabSource['labs'] {
    return this.#source.steppedLabs ?? [];
  }

  has(id: string): boolean {
    return this.#source.has?.(id) ?? this.labs.some((lab) => lab.id === id);
  }

  /** Rejects with LabError if the lab is invalid, or MistakeError if it doesn't exist. */
  lab(id: string): Promise<Lab> {
    if (!this.has(id))
      return Promise.reject(
        new MistakeError(
          unknown(
            'lab',
            id,
            this.labs.map((each) => each.id),
          ),
        ),
      );
    let lab = this.#cache.get(id);
    if (!lab) {
      lab = this.#read(id);
      this.#cache.set(id, lab);
    }
    return lab;
  }

  async #read(id: string): Promise<Lab> {
    const files = await this.#source.read(id);
    const checked = await this.#source.readChecked?.(id);
    return checked ? labOfFile(checked, files) : (await import('./format/read-lab')).readLab(id, files);
  }

  /** Uses a lab that has been read already, once its id is listed. */
  keep(lab: Lab): void {
    this.#cache.set(lab.id, Promise.resolve(lab));
  }

  evict(id: string): void {
    this.#cache.delete(id);
  }

  files(id: string): Promise<LabFiles> {
    return this.#source.read(id);
  }

  async load(id: string): Promise<LoadedLab> {
    return new LoadedLab(await this.lab(id), this, () => this.#source.readStart?.(id, 1));
  }
}
