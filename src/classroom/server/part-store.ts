import { ClassError, LIMITS, type RecordAtStart, type RunSummary, type StatusAnswer } from '../live/protocol';
import type { Part, StoredPart } from '../record/parts';
import type { Tables } from './tables';

interface Head {
  readonly versions: StatusAnswer['record'];
  /** The run of the lab that was open last. */
  readonly open?: { readonly version: number; readonly summary: RunSummary };
}

/** The runs and work files in students' records. */
export class PartStore {
  readonly #tables: Tables;
  /** Every report and every poll asks for these, so they are kept until the student's next part. */
  readonly #heads = new Map<string, Head>();
  readonly #sequencesAtStart = new Map<string, RecordAtStart['sequences']>();

  constructor(tables: Tables) {
    this.#tables = tables;
  }

  /** A part that is repeated, or was overtaken by a later one, changes nothing. Throws ClassError. */
  save(student: string, part: Part, content: Uint8Array, summary?: RunSummary): void {
    const tables = this.#tables;
    const { kind, lab, device, sequence, base } = part;
    const inSlot = 'student = ? AND kind = ? AND lab = ?';
    const slot = [student, kind, lab];
    if (content.length === 0) throw new ClassError('invalid');
    if (
      tables.number(`SELECT 1 FROM parts WHERE ${inSlot} AND device = ? AND sequence >= ?`, ...slot, device, sequence)
    )
      return;

    const staying = `FROM parts WHERE student = ? AND NOT (kind = ? AND lab = ? AND (device = ? OR version <= ?))`;
    const bytes = tables.number(`SELECT sum(length(content)) ${staying}`, ...slot, device, base) + content.length;
    const others = tables.number(`SELECT count(*) ${staying}`, ...slot, device, -1);
    if (bytes > LIMITS.partBytesPerStudent || others >= LIMITS.partsPerStudent) throw new ClassError('quota');

    // The clock keeps versions rising even if the class file is restored from an earlier copy.
    const version = Math.max(Date.now(), ...this.head(student).versions.map((each) => each.version + 1));
    const row = [...slot, device, sequence, version, summary ? JSON.stringify(summary) : null, content];
    this.sequencesAtStart(student);
    this.#heads.delete(student);
    tables.write(
      // A replaced part keeps its row, so that a late copy of it is recognised.
      [`UPDATE parts SET summary = NULL, content = x'' WHERE ${inSlot} AND version <= ?`, ...slot, base],
      ['REPLACE INTO parts VALUES (?, ?, ?, ?, ?, ?, ?, ?)', ...row],
    );
  }

  list(student: string): StoredPart[] {
    return this.#tables.rows(
      'SELECT kind, lab, device, sequence, version FROM parts WHERE student = ? AND length(content) > 0 ORDER BY version DESC',
      student,
    );
  }

  /** Throws ClassError. */
  content(student: string, version: number): Uint8Array<ArrayBuffer> {
    const [row] = this.#tables.rows<{ content: Uint8Array<ArrayBuffer> }>(
      'SELECT content FROM parts WHERE student = ? AND version = ? AND length(content) > 0',
      student,
      version,
    );
    if (!row) throw new ClassError('missing');
    return row.content;
  }

  /** The number of each browser's latest part. It is read once, before this server first changes the record. */
  sequencesAtStart(student: string): RecordAtStart['sequences'] {
    const sequences: RecordAtStart['sequences'] =
      this.#sequencesAtStart.get(student) ??
      this.#tables.rows(
        'SELECT device, max(sequence) AS sequence FROM parts WHERE student = ? GROUP BY device',
        student,
      );
    this.#sequencesAtStart.set(student, sequences);
    return sequences;
  }

  head(student: string): Head {
    const head = this.#heads.get(student) ?? this.#readHead(student);
    this.#heads.set(student, head);
    return head;
  }

  #readHead(student: string): Head {
    const [run] = this.#tables.rows<{ version: number; summary: string | null }>(
      `SELECT version, summary FROM parts WHERE student = ? AND kind = 'run' AND length(content) > 0
        ORDER BY summary IS NULL, version DESC LIMIT 1`,
      student,
    );
    return {
      versions: this.#tables.rows(
        'SELECT device, max(version) AS version FROM parts WHERE student = ? GROUP BY device',
        student,
      ),
      open: run && { version: run.version, summary: JSON.parse(run.summary ?? '{}') },
    };
  }
}
