import type { Language } from '../../../text/translated';
import { embedMessages } from '../messages';
import { attributeText } from '../options';
import type { BlockRequest, BlockState, CommandLine } from '../protocol';
import { commandLines } from './command-lines';
import { RunButton } from './run-button';

/** The classes that highlighters give to a transcript. */
const CONSOLE = '.console, .language-console, .highlight-console, .language-shell-session';

/** One cluster's buttons below the page's code blocks. The blocks themselves are not changed. */
export class RunButtons {
  readonly #buttons = new Map<HTMLElement, RunButton>();
  readonly #send: (request: BlockRequest) => void;

  constructor(send: (request: BlockRequest) => void) {
    this.#send = send;
  }

  /**
   * Gives a button to each new block that a selector matches, and returns what is wrong with the selector. A block keeps its
   * button while it is in the page, because the button itself may end a match such as `pre:last-child`.
   */
  update(selector: string, language: Language): string | null {
    const t = embedMessages[language];
    const given = attributeText('blocks', selector);
    const blocks = blocksMatching(selector);
    if (!blocks) return t.wrongSelector(given);

    for (const block of blocks) if (!this.#buttons.has(block)) this.#add(block);
    for (const [block, button] of this.#buttons) {
      if (!block.isConnected) this.#remove(block);
      else button.setLanguage(language);
    }

    return this.#buttons.size > 0 ? null : t.noBlocks(given);
  }

  report(id: number, state: BlockState): void {
    for (const button of this.#buttons.values()) button.report(id, state);
  }

  reset(): void {
    for (const button of this.#buttons.values()) button.reset();
  }

  clear(): void {
    for (const block of this.#buttons.keys()) this.#remove(block);
  }

  #remove(block: HTMLElement): void {
    this.#buttons.get(block)?.host.remove();
    this.#buttons.delete(block);
  }

  #add(block: HTMLElement): void {
    const button = new RunButton(() => linesOf(block), this.#send);
    block.after(button.host);
    this.#buttons.set(block, button);
  }
}

/** Site generators put their classes on the `pre`, inside it or around it. Null for an invalid selector. */
function blocksMatching(selector: string): HTMLElement[] | null {
  try {
    const matches = [...document.querySelectorAll(selector)];
    return matches.flatMap((match) => match.closest('pre') ?? [...match.querySelectorAll('pre')]);
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return null;
  }
}

function linesOf(block: HTMLElement): CommandLine[] {
  const code = block.querySelector('code') ?? block;
  const machine = code.closest<HTMLElement>('[data-machine]')?.dataset.machine;

  // Numbered lines, as in reveal.js, are the rows of a table.
  const cells = [...code.querySelectorAll('td:last-child')];
  // biome-ignore lint/performance/useDomNodeTextContent: a <br> must become a line break
  const text = cells.length > 0 ? cells.map((cell) => cell.textContent).join('\n') : code.innerText;

  return commandLines(text, code.closest(CONSOLE) !== null).map((line) => ({
    ...line,
    machine: line.machine ?? machine,
  }));
}
