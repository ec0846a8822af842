import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { Prompter } from '../../../kit/prompter';
import { holds, type Span } from '../label';

/** `1,2,5`, `2-128`. */
function ranges(numbers: readonly number[]): string {
  const isInside = (number: number) => numbers.includes(number - 1) && numbers.includes(number + 1);
  return numbers
    .map((number) => (isInside(number) ? '-' : number))
    .join(',')
    .replace(/,(-,)+/g, '-');
}

/** fdisk's way of asking and telling. Ctrl-C or the end of input at a question refuses the command that asked. */
export class Questions {
  readonly #prompter: Prompter;
  /** An empty line parts the answers from what comes of them. */
  #hasAsked = false;

  constructor(readonly process: Process) {
    this.#prompter = new Prompter(process);
  }

  readonly tell = async (text: string): Promise<void> => {
    await this.process.stdout.write(`${this.#hasAsked ? '\n' : ''}${text.replace(/\n$/, '')}\n`);
    this.#hasAsked = false;
  };

  async warn(text: string): Promise<void> {
    const { stderr } = this.process;
    await stderr.write(stderr.isTerminal ? `\x1b[31m${text}\x1b[0m\n` : `${text}\n`);
    this.#hasAsked = true;
  }

  async line(prompt: string): Promise<string | undefined> {
    const answer = await this.#prompter.ask(prompt);
    return answer.kind === 'line' ? answer.text.trim() : undefined;
  }

  async text(prompt: string): Promise<string> {
    this.#hasAsked = true;
    return (await this.line(prompt)) ?? refuse();
  }

  async yes(question: string): Promise<boolean> {
    for (;;) {
      const answer = await this.text(`${question} [Y]es/[N]o: `);
      if (/^[yn]/i.test(answer)) return /^y/i.test(answer);
    }
  }

  /** `read` gives undefined for what is no number. */
  async number(
    what: string,
    span: Span,
    usual: number,
    read = (text: string): number | undefined => (/^\d+$/.test(text) ? Number(text) : -1),
    shown = `${span.first}-${span.last}`,
  ): Promise<number> {
    for (;;) {
      const text = await this.text(`${what} (${shown}, default ${usual}): `);
      const number = text === '' ? usual : read(text);
      if (number === undefined) continue;
      if (holds(span, number)) return number;
      await this.warn('Value out of range.');
    }
  }

  /** One between the first and the last of some numbers, which needn't be among them. */
  async partition(numbers: readonly number[], usual: 'first' | 'last'): Promise<number> {
    const span = { first: Math.min(...numbers), last: Math.max(...numbers) };
    if (numbers.length > 1) return this.number('Partition number', span, span[usual], undefined, ranges(numbers));
    await this.tell(`Selected partition ${span.first}`);
    return span.first;
  }
}
