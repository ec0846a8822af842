import type { Language } from '../../../text/translated';
import { embedMessages } from '../messages';
import { attributeText } from '../options';
import type { CommandLine } from '../protocol';
import { styledShadow } from '../shadow';
import { commandLines } from './command-lines';
import styles from './run-button.css?inline';

/** The classes that highlighters give to a transcript. */
const CONSOLE = '.console, .language-console, .highlight-console, .language-shell-session';

interface RunButton {
  readonly host: HTMLElement;
  readonly button: HTMLButtonElement;
}

/** One cluster's buttons below the page's code blocks. The blocks themselves are not changed. */
export class RunButtons {
  readonly #buttons = new Map<HTMLElement, RunButton>();
  readonly #run: (lines: CommandLine[]) => void;

  constructor(run: (lines: CommandLine[]) => void) {
    this.#run = run;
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
    for (const [block, { button }] of this.#buttons) {
      if (!block.isConnected) this.#remove(block);
      else if (button.textContent !== t.run) button.textContent = t.run;
    }

    return this.#buttons.size > 0 ? null : t.noBlocks(given);
  }

  clear(): void {
    for (const block of this.#buttons.keys()) this.#remove(block);
  }

  #remove(block: HTMLElement): void {
    this.#buttons.get(block)?.host.remove();
    this.#buttons.delete(block);
  }

  #add(block: HTMLElement): void {
    const button = document.createElement('button');
    button.part.add('button');
    button.addEventListener('click', ({ detail }) => {
      // After a mouse click, a presenter's next Space must turn the slide, and not run the block again.
      if (detail > 0) button.blur();
      this.#run(linesOf(block));
    });

    const host = document.createElement('quorate-run');
    styledShadow(host, styles).append(button);
    block.after(host);

    this.#buttons.set(block, { host, button });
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
  const text = cells.length > 0 ? cells.map((cell) => cell.textContent).join('\n') : code.innerText;

  return commandLines(text, code.closest(CONSOLE) !== null).map((line) => ({
    ...line,
    machine: line.machine ?? machine,
  }));
}
