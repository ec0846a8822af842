/** A place in a text: line and character, both from 0. */
export interface Place {
  line: number;
  ch: number;
}

export function isBefore(a: Place, b: Place): boolean {
  return a.line < b.line || (a.line === b.line && a.ch < b.ch);
}

/** One replacement, as it is needed to take it back. */
interface Edit {
  readonly from: Place;
  readonly removed: readonly string[];
  readonly inserted: readonly string[];
}

/** What one command changed. */
interface Step {
  readonly edits: readonly Edit[];
  readonly number: number;
  /** Seconds since the epoch. */
  readonly at: number;
  /** The text's versions around it. */
  readonly before: number;
  readonly after: number;
}

/** What is told of an undone or repeated change. */
export interface Travelled {
  readonly lines: number;
  readonly changes: number;
  readonly number: number;
  readonly at: number;
  readonly place: Place;
}

/** Where a text ends that begins at `from`. */
function endOf(from: Place, lines: readonly string[]): Place {
  const last = lines.at(-1) ?? '';
  return lines.length === 1
    ? { line: from.line, ch: from.ch + last.length }
    : { line: from.line + lines.length - 1, ch: last.length };
}

/** A place that moves with the text around it; null once its text is gone. */
export class Mark {
  constructor(
    public place: Place | null,
    readonly staysBefore: boolean,
  ) {}
}

/** A text in lines, with its marks and the way back. */
export class Document {
  lines: string[] = [''];
  /** Names the text as it is now; undo brings an older name back. */
  version = 0;
  /** The version that lies on the disk. */
  saved = 0;
  /** Whether there is no line at all, not even an empty one. */
  isEmpty = true;
  readonly marks = new Set<Mark>();
  /** Where the text was changed last. */
  lastEdit: Place = { line: 0, ch: 0 };
  #done: Step[] = [];
  #undone: Step[] = [];
  #open: Edit[] = [];
  #before = 0;
  #number = 0;
  #versions = 0;

  get isModified(): boolean {
    return this.version !== this.saved;
  }

  /** Another text, without a way back to the one before. */
  load(lines: readonly string[]): void {
    this.lines = lines.length === 0 ? [''] : [...lines];
    this.isEmpty = lines.length === 0;
    this.marks.clear();
    this.#done = [];
    this.#undone = [];
    this.#open = [];
    this.version = this.saved = ++this.#versions;
  }

  clip(place: Place): Place {
    const line = Math.max(0, Math.min(this.lines.length - 1, place.line));
    const { length } = this.lines[line] as string;
    if (place.line !== line) return { line, ch: place.line < line ? 0 : length };
    return { line, ch: Math.max(0, Math.min(length, place.ch)) };
  }

  text(from: Place, to: Place): string {
    const [a, b] = [this.clip(from), this.clip(to)];
    if (a.line === b.line) return (this.lines[a.line] as string).slice(a.ch, b.ch);
    return [
      (this.lines[a.line] as string).slice(a.ch),
      ...this.lines.slice(a.line + 1, b.line),
      (this.lines[b.line] as string).slice(0, b.ch),
    ].join('\n');
  }

  /** Replaces a range and gives where the new text ends. */
  replace(from: Place, to: Place, text: string): Place {
    let [start, end] = [this.clip(from), this.clip(to)];
    if (isBefore(end, start)) [start, end] = [end, start];
    const edit = { from: start, removed: this.text(start, end).split('\n'), inserted: text.split('\n') };
    if (edit.removed.join('\n') === text) return end;
    if (this.#open.length === 0) this.#before = this.version;
    this.#open.push(edit);
    this.#apply(edit);
    this.version = ++this.#versions;
    return endOf(start, edit.inserted);
  }

  #apply({ from, removed, inserted }: Edit): void {
    const end = endOf(from, removed);
    const head = (this.lines[from.line] as string).slice(0, from.ch);
    const tail = (this.lines[end.line] as string).slice(end.ch);
    const middle = inserted.length === 1 ? [head + inserted[0] + tail] : [...inserted];
    if (inserted.length > 1) {
      middle[0] = head + inserted[0];
      middle[middle.length - 1] = inserted.at(-1) + tail;
    }
    this.lines = [...this.lines.slice(0, from.line), ...middle, ...this.lines.slice(end.line + 1)];
    for (const mark of this.marks) {
      mark.place = mark.place && this.#moved(mark.place, from, end, endOf(from, inserted), mark.staysBefore);
    }
    this.isEmpty = this.lines.length === 1 && this.lines[0] === '';
    this.lastEdit = endOf(from, inserted);
  }

  #moved(place: Place, from: Place, end: Place, now: Place, staysBefore: boolean): Place | null {
    if (isBefore(place, from)) return place;
    const atStart = place.line === from.line && place.ch === from.ch;
    if (atStart && (staysBefore || isBefore(from, end))) return place;
    if (isBefore(place, end)) return end.line > from.line ? null : from;
    return place.line === end.line
      ? { line: now.line, ch: now.ch + place.ch - end.ch }
      : { line: place.line + now.line - end.line, ch: place.ch };
  }

  /** What has changed since the last call can be undone together. */
  commit(at: number): void {
    if (this.#open.length === 0) return;
    const { version: after } = this;
    this.#done.push({ edits: this.#open, number: ++this.#number, at, before: this.#before, after });
    this.#open = [];
    this.#undone = [];
  }

  undo(): Travelled | null {
    const step = this.#done.pop();
    if (!step) return null;
    const back = step.edits.map(({ from, removed, inserted }) => ({ from, removed: inserted, inserted: removed }));
    this.#undone.push(step);
    return this.#travel(step, back.reverse(), step.before);
  }

  redo(): Travelled | null {
    const step = this.#undone.pop();
    if (!step) return null;
    this.#done.push(step);
    return this.#travel(step, step.edits, step.after);
  }

  #travel(step: Step, edits: readonly Edit[], version: number): Travelled {
    const { length } = this.lines;
    for (const edit of edits) this.#apply(edit);
    this.version = version;
    const touched = new Set(edits.flatMap(({ from, inserted }) => inserted.map((_, at) => from.line + at)));
    const place = edits.reduce((first, { from }) => (isBefore(from, first) ? from : first), this.lastEdit);
    return { lines: this.lines.length - length, changes: touched.size, number: step.number, at: step.at, place };
  }
}
