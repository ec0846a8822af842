/**
 * Stores JSON values so that a part they share is written once. The worlds of different labs are nearly equal, but too far apart in
 * a file for gzip to notice. Each line is JSON text in which a number between tabs stands for an earlier line. JSON.stringify never
 * writes a tab or a line break.
 */

/** A reference to anything shorter would save nothing after compression. */
const SHARED_LENGTH = 400;

export class JsonPool {
  readonly #lines = new Map<string, number>();

  /** Returns the line from which `readPool` gives `json` back, byte for byte. */
  add(json: string): number {
    return this.#lineOf(this.#encode(JSON.parse(json)));
  }

  get text(): string {
    return [...this.#lines.keys()].join('\n');
  }

  #lineOf(text: string): number {
    const line = this.#lines.get(text) ?? this.#lines.size;
    this.#lines.set(text, line);
    return line;
  }

  #encode(value: unknown): string {
    const part = (inner: unknown) => {
      const text = this.#encode(inner);
      return text.length < SHARED_LENGTH ? text : `\t${this.#lineOf(text)}\t`;
    };
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    if (Array.isArray(value)) return `[${value.map(part).join()}]`;
    return `{${Object.entries(value)
      .map(([key, inner]) => `${JSON.stringify(key)}:${part(inner)}`)
      .join()}}`;
  }
}

/** The JSON text of each line. Throws RangeError if a reference is wrong, or a text longer than `lengthMax`. */
export function readPool(text: string, lengthMax: number): string[] {
  const expanded: string[] = [];
  for (const line of text.split('\n')) {
    let json = '';
    for (const [at, piece] of line.split('\t').entries()) {
      const part = at % 2 === 0 ? piece : expanded[Number(piece)];
      if (part === undefined || json.length + part.length > lengthMax) throw new RangeError('the pool is damaged');
      // Unlike `join`, this doesn't copy the parts until the text is used.
      json += part;
    }
    expanded.push(json);
  }
  return expanded;
}
