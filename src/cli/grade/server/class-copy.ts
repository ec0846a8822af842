import { isAddedKey } from '../../../classroom/gradebook/added-results';
import { COURSE } from '../../../classroom/gradebook/entries';
import { isHistoryKey } from '../../../classroom/gradebook/kept-labs';
import { GradeRecords } from '../../../classroom/grades/grade-records';
import { RECORD } from '../../../classroom/grades/keys';
import type { Submission } from '../../../classroom/roster/submissions';
import { assignableIn } from '../../../course/syllabus/assignable';
import type { Summary, Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { labelOf } from '../../../engine/class/check-text';
import { recover } from '../../../kernel/expected-errors';
import type { Catalogue } from '../../../lab/catalogue';
import { LabError } from '../../../lab/format/problem';
import { type LabGrading, labGrading } from '../lab-grading';
import type { ClassSource } from './class-source';

export interface StoredResult {
  /** Its number in the class file, or the key of its entry if the instructor added it. */
  readonly place: number | string;
  readonly label: NonNullable<Submission['label']> & { readonly digest: string };
}

/** Follows the class file. The texts of results are large, so they stay there until they are graded. */
export class ClassCopy {
  /** Without the records. */
  readonly entries = new Map<string, string>();
  readonly records = new GradeRecords();
  /** Oldest first. */
  readonly results = new Map<StoredResult['place'], StoredResult>();
  /** Entries that this copy has and the class file doesn't have yet. */
  readonly #unsaved = new Map<string, string>();
  readonly assignableLabs: readonly Summary[];
  lastResult = 0;
  /** When the course or a lab's history last changed, by `performance.now()`. */
  labsChangedAt = 0;
  readonly #source: ClassSource;
  readonly #catalogue: Catalogue;
  readonly #labs = new Map<string, LabGrading | undefined>();
  #course: Syllabus | null | undefined;
  #version = 0;

  constructor(source: ClassSource, catalogue: Catalogue) {
    this.#source = source;
    this.#catalogue = catalogue;
    this.assignableLabs = assignableIn(catalogue);
  }

  /** Returns whether anything was new. Entries come last, since they say what a result counts for. */
  async update(): Promise<boolean> {
    const before = this.lastResult + this.#version;
    await this.#readResults();
    await this.#readEntries();
    return this.lastResult + this.#version > before;
  }

  async #readResults(): Promise<void> {
    for (;;) {
      const results = await this.#source.resultsAfter(this.lastResult);
      if (results.length === 0) return;

      for (const { number, text } of results) {
        await this.#setResult(number, text);
        this.lastResult = number;
      }
    }
  }

  async #readEntries(): Promise<void> {
    for (;;) {
      const entries = await this.#source.entriesAfter(this.#version);
      if (entries.length === 0) return;

      for (const { key, value, version } of entries) {
        this.#version = version;
        if (!this.#unsaved.has(key)) await this.#setEntry(key, value);
      }
    }
  }

  async #setEntry(key: string, value: string): Promise<void> {
    if (key.startsWith(RECORD)) return this.records.set(key, value);

    this.entries.set(key, value);
    if (isAddedKey(key)) await this.#setResult(key, value);
    if (key === COURSE) this.#course = undefined;
    if (key === COURSE || isHistoryKey(key)) {
      this.#labs.clear();
      this.labsChangedAt = performance.now();
    }
  }

  async #setResult(place: StoredResult['place'], text: string): Promise<void> {
    const labelled = await labelOf(text);
    if ('label' in labelled) this.results.set(place, { place, label: labelled.label });
    else this.results.delete(place);
  }

  /** Takes effect here at once, and in the class file with the next `save`. */
  write(key: string, value: string): void {
    (key.startsWith(RECORD) ? this.records : this.entries).set(key, value);
    this.#unsaved.set(key, value);
  }

  async save(): Promise<void> {
    const batch = [...this.#unsaved];
    if (batch.length === 0) return;

    await this.#source.saveEntries(batch);
    for (const [key, value] of batch) if (this.#unsaved.get(key) === value) this.#unsaved.delete(key);
  }

  async textOf({ place }: StoredResult): Promise<string> {
    if (typeof place === 'string') return this.entries.get(place) ?? '';

    const [result] = await this.#source.resultsAfter(place - 1, 1);
    return result?.text ?? '';
  }

  /** The instructor's page reports a course or lab that can't be read. Here it must not hold up the other labs. */
  get course(): Syllabus | null {
    if (this.#course === undefined) {
      const text = this.entries.get(COURSE);
      this.#course = text ? recover(LabError, null, () => readSyllabus(JSON.parse(text), this.assignableLabs)) : null;
    }
    return this.#course;
  }

  async lab(id: string): Promise<LabGrading | undefined> {
    if (this.#labs.has(id)) return this.#labs.get(id);

    try {
      this.#labs.set(
        id,
        await labGrading(id, { entries: this.entries, course: this.course, catalogue: this.#catalogue }),
      );
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#labs.set(id, undefined);
    }
    return this.#labs.get(id);
  }
}
