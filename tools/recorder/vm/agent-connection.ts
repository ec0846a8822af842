import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { quoteSingle } from '../../../src/shell/bash/quote';
import { type CommandOptions, type CommandResult, ENVIRONMENT, shellOf, TIMED_OUT } from '../cluster/command';
import { POWERED_OFF } from '../cluster/node';
import { monotonicNow, secondsSince } from '../processes';

/** The agent takes up to 15 s to end a command that is late. */
const ANSWER_MARGIN_SECONDS = 60;
const DEFAULT_LIMIT_SECONDS = 600;

/** The serial line to guest-agent.py, for one boot of a node. Several commands may run at once. */
export class AgentConnection {
  #isReady = false;
  #lastId = 0;
  readonly #waiting = new Map<number, (result: CommandResult) => void>();

  constructor(private readonly port: Duplex) {
    createInterface(port)
      .on('line', (line) => this.#receive(line))
      // The node may lose power before it has read a request.
      .on('error', () => this.close());
  }

  get isReady(): boolean {
    return this.#isReady;
  }

  run(
    command: string,
    { user = 'root', stdin = '', limit = DEFAULT_LIMIT_SECONDS }: CommandOptions,
  ): Promise<CommandResult> {
    if (!this.#isReady) return Promise.resolve({ ...POWERED_OFF, note: 'node is booting' });

    const id = ++this.#lastId;
    const start = monotonicNow();
    const line = shellOf(user, command).map(quoteSingle).join(' ');
    const environment = { ...ENVIRONMENT, USER: user, LOGNAME: user };
    this.port.write(`${JSON.stringify({ id, command: line, stdin, isTerminal: false, limit, environment })}\n`);

    return new Promise((resolve, reject) => {
      const giveUp = () => reject(new Error(`A node did not answer "${command}".`));
      const timer = setTimeout(giveUp, (limit + ANSWER_MARGIN_SECONDS) * 1000);

      this.#waiting.set(id, (result) => {
        clearTimeout(timer);
        this.#waiting.delete(id);
        resolve({ ...result, secs: secondsSince(start) });
      });
    });
  }

  /** Ends the commands that were running when the node went down. */
  close(): void {
    this.#isReady = false;
    this.port.destroy();
    for (const finish of this.#waiting.values()) finish(POWERED_OFF);
  }

  #receive(line: string): void {
    if (line === 'ready') {
      this.#isReady = true;
      return;
    }
    // A power cut may leave half a line.
    if (this.port.readableEnded) return;

    const { id, stdout, stderr, rc, secs, timeout } = JSON.parse(line);
    this.#waiting.get(id)?.({ stdout, stderr, rc: timeout ? TIMED_OUT : rc, secs });
  }
}
