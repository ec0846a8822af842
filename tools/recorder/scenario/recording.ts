import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CommandOptions, CommandResult } from '../cluster/command';
import type { ClusterNode } from '../cluster/node';
import { monotonicNow, secondsSince } from '../processes';

/** A recording that is being written: NAME.jsonl and the files that belong to it. */
export class Recording {
  /** The scenario's comment on the next step or fault. */
  note: string | undefined;
  /** The steps that were started in the background. */
  readonly background: Promise<unknown>[] = [];
  /** The recorded steps that have failed, each with the end of its output. */
  readonly failures: string[] = [];
  #zero = monotonicNow();

  constructor(
    readonly name: string,
    private readonly folder: string,
  ) {
    this.save(`${name}.jsonl`, '');
  }

  get now(): number {
    return secondsSince(this.#zero);
  }

  restartClock(): void {
    this.#zero = monotonicNow();
  }

  progress(text: string): void {
    console.log(`${this.now.toFixed(1).padStart(7)} ${text}`.slice(0, 150).trimEnd());
  }

  add(line: object): void {
    appendFileSync(join(this.folder, `${this.name}.jsonl`), `${JSON.stringify({ t: this.now, ...line })}\n`);
  }

  fault(fault: string, details: object = {}): void {
    this.add({ fault, note: this.#takeNote(), ...details, monotonic_now: monotonicNow() });
  }

  async step(
    node: ClusterNode,
    cmd: string,
    options: CommandOptions & { background?: true } = {},
  ): Promise<CommandResult> {
    const { stdin = '', user, background } = options;
    const start = { t: this.now, node: node.name, cmd, stdin, user: user === 'root' ? undefined : user };
    const note = this.#takeNote();

    const result = await node.run(cmd, options);
    this.add({ ...start, ...result, note: note ?? result.note, background });
    this.progress(`[${result.rc}] ${node.name}$ ${cmd}`);
    if (result.rc !== 0) {
      const lastLine = (result.stderr || result.stdout).trim().split('\n').at(-1);
      this.failures.push(`[${result.rc}] ${node.name}$ ${cmd}: ${lastLine}`);
    }
    return result;
  }

  save(path: string, text: string): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text);
  }

  #takeNote(): string | undefined {
    const { note } = this;
    this.note = undefined;
    return note;
  }
}
