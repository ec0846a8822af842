import type { Language } from '../../../text/translated';
import { embedMessages } from '../messages';
import type { BlockRequest, BlockState, CommandLine } from '../protocol';
import { styledShadow } from '../shadow';
import styles from './run-button-shadow.css?inline';

let lastId = 0;

/**
 * Runs a block once, and from then on shows its state. Stop and Run again are a second button, so that an impatient click
 * on the first does neither.
 */
export class RunButton {
  readonly host = document.createElement('quorate-run');
  readonly #main = createButton(() => this.#state === 'idle' && this.#run());
  readonly #action = createButton(() => (this.#isActive ? this.#send({ kind: 'stop', id: this.#id }) : this.#run()));
  readonly #readLines: () => CommandLine[];
  readonly #send: (request: BlockRequest) => void;
  #id = 0;
  #state: BlockState | 'idle' = 'idle';
  #language: Language | undefined;

  constructor(readLines: () => CommandLine[], send: (request: BlockRequest) => void) {
    this.#readLines = readLines;
    this.#send = send;

    this.#main.ariaLive = 'polite';
    styledShadow(this.host, styles).append(this.#main, this.#action);
  }

  get #isActive(): boolean {
    return this.#state === 'waiting' || this.#state === 'running';
  }

  setLanguage(language: Language): void {
    if (language === this.#language) return;

    this.#language = language;
    this.#show(this.#state);
  }

  report(id: number, state: BlockState): void {
    if (id === this.#id && this.#isActive) this.#show(state);
  }

  reset(): void {
    this.#show('idle');
  }

  #run(): void {
    this.#id = ++lastId;
    this.#show('waiting');
    this.#send({ kind: 'run', id: this.#id, lines: this.#readLines() });
  }

  #show(state: BlockState | 'idle'): void {
    const t = embedMessages[this.#language ?? 'en'];
    this.#state = state;

    this.#main.textContent = t.block[state];
    // A disabled button would lose the focus.
    this.#main.ariaDisabled = String(state !== 'idle');

    this.#action.textContent = this.#isActive ? t.stop : t.runAgain;
    this.#action.hidden = state === 'idle';
  }
}

function createButton(onPress: () => void): HTMLButtonElement {
  const button = document.createElement('button');
  button.part.add('button');
  button.addEventListener('click', ({ detail: clicks }) => {
    // After a mouse click, a presenter's next Space must turn the slide.
    if (clicks > 0) button.blur();
    // The first click of a double click has changed what the button does.
    if (clicks <= 1) onPress();
  });

  return button;
}
