import { embedMessages } from './messages';
import styles from './poster-shadow.css?inline';
import type { Appearance } from './protocol';
import { styledShadow } from './shadow';

interface PosterState extends Appearance {
  readonly isStarting: boolean;
  readonly problem: string | null;
}

/** What stands in a cluster's place until it runs: the button that starts it, or the reason why it can't. */
export class Poster {
  readonly element = document.createElement('div');
  readonly #title = document.createElement('strong');
  readonly #button = document.createElement('button');
  readonly #note = document.createElement('p');

  constructor(start: () => void) {
    this.#button.addEventListener('click', () => {
      if (this.#button.ariaDisabled === 'true') return;
      // Safari doesn't focus a clicked button.
      this.#button.focus();
      start();
    });
    styledShadow(this.element, styles).append(this.#title, this.#button, this.#note);
  }

  show({ language, theme, isStarting, problem }: PosterState): void {
    const t = embedMessages[language];
    this.element.lang = language;
    this.element.dataset.theme = theme;
    this.#title.textContent = problem ? t.failed : t.title;

    this.#button.textContent = isStarting ? t.starting : t.start;
    // A disabled button would lose the focus.
    this.#button.ariaDisabled = String(isStarting);
    this.#button.hidden = problem !== null;

    this.#note.role = problem ? 'alert' : null;
    this.#note.textContent = problem ?? t.note;
  }
}
