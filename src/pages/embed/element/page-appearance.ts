import { languageOf } from '../options';
import type { Appearance } from '../protocol';

/**
 * Reads the language and theme around an element. Every site marks its theme in its own way, but all dark ones have light
 * text, so the theme is told from the inherited colour.
 */
export class PageAppearance {
  /** To be put inside the element. */
  readonly probe = document.createElement('span');
  readonly #host: HTMLElement;

  constructor(host: HTMLElement) {
    this.#host = host;
    // Mixing converts any colour to sRGB, and the transition reports a change of it whatever its cause.
    this.probe.style.color = 'color-mix(in srgb, currentColor, currentColor)';
    this.probe.style.transition = 'color 1ms';
    this.probe.style.position = 'absolute';
  }

  get language(): Appearance['language'] {
    const marked = this.#host.closest<HTMLElement>('[lang]') ?? document.documentElement;
    return languageOf(marked.lang);
  }

  read(): Appearance {
    const chosen = this.#host.getAttribute('theme');
    const isDark = chosen ? chosen === 'dark' : this.#hasLightText();

    return { language: this.language, theme: isDark ? 'dark' : 'light' };
  }

  watch(onChange: () => void, signal: AbortSignal): void {
    const observer = new MutationObserver(onChange);
    for (let node = this.#host.parentElement; node; node = node.parentElement)
      observer.observe(node, { attributes: true });

    signal.addEventListener('abort', () => observer.disconnect());
    this.probe.addEventListener('transitionend', onChange, { signal });
  }

  #hasLightText(): boolean {
    const { color } = getComputedStyle(this.probe);
    const [red = 0, green = 0, blue = 0] = color.split(' ').slice(1).map(Number.parseFloat);
    return 0.3 * red + 0.6 * green + 0.1 * blue > 0.55;
  }
}
